import org.apache.kafka.clients.producer.ProducerRecord;

/// Right: one transaction for the bills and the offsets of a poll.
final class BillRight {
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
            producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
            producer.commitTransaction();
        }
    }
}
