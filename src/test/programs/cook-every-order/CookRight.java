import org.apache.kafka.clients.producer.ProducerRecord;

/// Right: it commits when the meals of a poll are stored.
final class CookRight {
    public static void main(String[] args) throws Exception {
        var consumer = Clients.consumer("kitchen");
        var producer = Clients.producer();
        while (true) {
            var orders = consumer.poll(Clients.POLL);
            for (var order : orders) {
                producer.send(new ProducerRecord<>("meals", order.key(), order.value()));
            }
            producer.flush();
            consumer.commitSync();
        }
    }
}
