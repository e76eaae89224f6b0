import org.apache.kafka.clients.producer.ProducerRecord;

/// Wrong: at least once. It also commits after an empty poll.
final class BillNoTransaction {
    public static void main(String[] args) throws Exception {
        var consumer = Clients.consumer("billing");
        var producer = Clients.producer();
        while (true) {
            var orders = consumer.poll(Clients.POLL);
            for (var order : orders) {
                producer.send(new ProducerRecord<>("bills", order.key(), order.value()));
            }
            producer.flush();
            consumer.commitSync();
        }
    }
}
