import org.apache.kafka.clients.producer.ProducerRecord;

/// Wrong: the consumer commits the offsets, before the transaction ends.
final class BillOffsetsOutside {
    public static void main(String[] args) throws Exception {
        var consumer = Clients.consumer("billing");
        var producer = Clients.producer("transactional.id=billing");
        producer.initTransactions();
        while (true) {
            var orders = consumer.poll(Clients.POLL);
            if (orders.isEmpty()) {
                continue;
            }
            producer.beginTransaction();
            for (var order : orders) {
                producer.send(new ProducerRecord<>("bills", order.key(), order.value()));
            }
            producer.flush();
            consumer.commitSync();
            producer.commitTransaction();
        }
    }
}
