/// The entry point, [Main]. The commands are in `cli`.
package dev.vitrine;
