/// Describes changes of the cluster and their causes in plain sentences. The lessons, the first
/// screen, free play and the web pages share these sentences. Begin with [NewsFeed] and [Headline].
package dev.vitrine.model.projection.news;
