import org.apache.kafka.clients.producer.ProducerRecord;

/// Wrong: it commits while the meals are on their way.
final class CookNoFlush {
    public static void main(String[] args) throws Exception {
        var consumer = Clients.consumer("kitchen");
        var producer = Clients.producer();
        while (true) {
            var orders = consumer.poll(Clients.POLL);
            for (var order : orders) {
                producer.send(new ProducerRecord<>("meals", order.key(), order.value()));
            }
            consumer.commitSync();
        }
    }
}
