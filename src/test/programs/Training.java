import org.apache.kafka.clients.producer.ProducerRecord;

/// Uses both clients once and ends, so that a class data archive has their classes.
final class Training {
    public static void main(String[] args) throws Exception {
        try (var producer = Clients.producer("transactional.id=training");
                var consumer = Clients.consumer("billing")) {
            producer.initTransactions();
            var orders = consumer.poll(Clients.POLL);
            while (orders.isEmpty()) {
                orders = consumer.poll(Clients.POLL);
            }
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("bills", "training"));
            producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
            producer.abortTransaction();
            consumer.commitSync();
        }
    }
}
