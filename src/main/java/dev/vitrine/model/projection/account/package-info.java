/// What a client has declared, done and got, in at most ten lines. Begin with [Account].
@NullMarked
package dev.vitrine.model.projection.account;

import org.jspecify.annotations.NullMarked;
