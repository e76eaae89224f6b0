package dev.vitrine.workload;

/// Checks client names. A name is the client id, which in Kafka is any text. It is also the start
/// of a [RecordId].
final class ClientNames {
    private ClientNames() {}

    static void check(String kind, String name, int charsMax) {
        String advice = advice(name, charsMax);
        if (!advice.isEmpty()) {
            throw new WorkloadException(
                    "\"" + name + "\" is not a valid " + kind + " name: " + advice);
        }
    }

    /// Empty for a valid name.
    private static String advice(String name, int charsMax) {
        if (name.isEmpty() || name.length() > charsMax) {
            return "use 1 to " + charsMax + " characters";
        }
        // Kafka's clients trim their settings, so the client would have another id.
        if (!name.equals(name.strip())) {
            return "leave out the spaces at its start and its end";
        }
        if (name.chars().anyMatch(Character::isISOControl)) {
            return "leave out line breaks and tabs";
        }
        return RecordId.hasEnd(name) ? "leave out the # before the number" : "";
    }
}
