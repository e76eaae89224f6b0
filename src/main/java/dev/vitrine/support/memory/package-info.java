/// Keeps the memory of the process near the amount that it uses. Begin with [GarbageWatch].
package dev.vitrine.support.memory;
