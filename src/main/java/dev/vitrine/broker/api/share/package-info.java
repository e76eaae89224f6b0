/// The APIs of share groups. Start with [ShareApis].
package dev.vitrine.broker.api.share;
