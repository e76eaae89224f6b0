import org.apache.kafka.clients.producer.ProducerRecord;

/// Wrong: it commits before it cooks.
final class CookCommitFirst {
    public static void main(String[] args) throws Exception {
        var consumer = Clients.consumer("kitchen");
        var producer = Clients.producer();
        while (true) {
            var orders = consumer.poll(Clients.POLL);
            consumer.commitSync();
            for (var order : orders) {
                producer.send(new ProducerRecord<>("meals", order.key(), order.value()));
            }
            producer.flush();
        }
    }
}
