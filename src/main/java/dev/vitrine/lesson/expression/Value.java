package dev.vitrine.lesson.expression;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The value of an expression.
public sealed interface Value {
    /// The type of an expression, known before it is computed.
    enum Type {
        NUMBER("a number"),
        NUMBERS("a set of numbers"),
        TRUTH("true or false"),
        TEXT("a text");

        public final String words;

        Type(String words) {
            this.words = words;
        }
    }

    @SuppressWarnings("AvoidCommonTypeNames") // Others write Value.Number.
    record Number(long value) implements Value {
        @Override
        public String toString() {
            return value == NONE ? "none" : Long.toString(value);
        }
    }

    record Numbers(SortedSet<Long> values) implements Value {
        public static Numbers of(Collection<Integer> brokers) {
            SortedSet<Long> sorted = new TreeSet<>();
            brokers.forEach(broker -> sorted.add(broker.longValue()));
            return new Numbers(Collections.unmodifiableSortedSet(sorted));
        }

        @Override
        public String toString() {
            return values.stream().map(String::valueOf).collect(Collectors.joining(", ", "{", "}"));
        }
    }

    record Bool(boolean isTrue) implements Value {
        @Override
        public String toString() {
            return Boolean.toString(isTrue);
        }
    }

    /// Only texts for students can use it.
    record Text(String text) implements Value {
        @Override
        public String toString() {
            return text;
        }
    }

    /// There is no value now, for example because the partition does not exist yet or has no
    /// leader. Every comparison with it is unknown, too: neither true nor false.
    record Unknown() implements Value {
        @Override
        public String toString() {
            return "not known";
        }
    }

    /// Stands for a missing value, such as the leader of an offline partition.
    long NONE = -1;

    Value UNKNOWN = new Unknown();

    static Value of(long value) {
        return new Number(value);
    }

    static Value of(boolean value) {
        return new Bool(value);
    }
}
