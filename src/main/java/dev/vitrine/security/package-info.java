/// Who a client is, and what it may do.
///
/// Reading order:
///
/// 1. [Login]: SASL on one connection, with a [PlainExchange] or a [ScramExchange].
/// 2. [Acl] and [Authorizer]: the rules, and how they decide.
/// 3. [Rights]: the authorizer as one request sees it.
package dev.vitrine.security;
