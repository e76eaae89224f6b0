/// Builds the account of a client: a short report of its declared settings, its requests, their
/// results and their times. Begin with [Account].
@NullMarked
package dev.vitrine.model.projection.account;

import org.jspecify.annotations.NullMarked;
