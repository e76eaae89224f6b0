/// The APIs of logins, tokens and rights. Start with [SecurityApis].
package dev.vitrine.broker.api.security;
