package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.finding.Finding.Kind;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a test whose situation resembles that of these findings, but has another cause.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface LookAlikeOf {
    Kind[] value();
}
