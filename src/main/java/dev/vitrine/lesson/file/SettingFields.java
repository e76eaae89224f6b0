package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ActionSchema.BROKERS_MAX;
import static dev.vitrine.lesson.file.ObjectSchema.choice;
import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.GroupSettings;
import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.engine.config.Settings;
import dev.vitrine.engine.config.TopicSettings;
import dev.vitrine.engine.event.QuotaEntity;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Bool;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Scalar;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Whole;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Describes, reads and writes the action that changes a setting.
final class SettingFields {
    static final ObjectSchema CONFIGURE =
            choice(
                    "configure",
                    "a setting",
                    List.of(
                            "topic",
                            "broker",
                            "group",
                            "producer",
                            "allBrokers",
                            "clientId",
                            "user"),
                    field("topic", new Text(), "Changes a setting of this topic."),
                    field("broker", new Whole(1, BROKERS_MAX), "Changes a setting of this broker."),
                    field("group", new Text(), "Changes a setting of this consumer group."),
                    field(
                            "producer",
                            new Text(),
                            "Changes a setting of this producer, such as linger.ms. It sends its"
                                    + " batches and starts again."),
                    field("allBrokers", new Bool(), "Changes a setting of all brokers."),
                    field(
                            "clientId",
                            new Text(),
                            "Changes the quota producer_byte_rate or consumer_byte_rate of this"
                                + " client id. <default> stands for each client id without a quota"
                                + " of its own."),
                    field("user", new Text(), "The same for all clients of this user together."),
                    required("setting", new Text(), "The setting's name in Kafka."),
                    field(
                            "value",
                            new Scalar(),
                            "The new value. Without it the setting returns to its default."));

    private SettingFields() {}

    static Action configure(ActionReader reader, SchemaFields fields) {
        Owner owner =
                switch (fields.chosen()) {
                    case "topic" -> new Owner.Topic(reader.existingTopic(fields, "topic"));
                    case "broker" ->
                            new Owner.Broker(
                                    fields.integerUpTo("broker", reader.symbols().lastNode()));
                    case "group" -> new Owner.Group(fields.text("group"));
                    case "clientId" ->
                            new Owner.Clients(new QuotaEntity(null, entityName(fields), null));
                    case "user" ->
                            new Owner.Clients(new QuotaEntity(entityName(fields), null, null));
                    case "producer" ->
                            new Owner.Producer(
                                    fields.existingName(
                                            "producer", "producer", reader.symbols().producers()));
                    default -> {
                        if (!fields.isTrue("allBrokers")) {
                            throw fields.wrong("allBrokers", "allBrokers must be true or left out");
                        }
                        yield new Owner.AllBrokers();
                    }
                };
        String setting = fields.setting(settings(owner));
        String value = fields.textOrNull("value");
        if (value != null) {
            fields.check("setting", () -> check(owner, Map.of(setting, value)));
        }
        return new Action.Configure(owner, setting, value);
    }

    private static String entityName(SchemaFields fields) {
        String name = fields.text(fields.chosen());
        if (name.isEmpty()) {
            throw fields.wrong(fields.chosen(), "write a name, or " + QuotaEntity.DEFAULT_TEXT);
        }
        return name.equals(QuotaEntity.DEFAULT_TEXT) ? QuotaEntity.DEFAULT : name;
    }

    private static Set<String> settings(Owner owner) {
        return switch (owner) {
            case Owner.Topic _ -> TopicSettings.ALL.keySet();
            case Owner.Broker _, Owner.AllBrokers _ -> BrokerSettings.ALL.keySet();
            case Owner.Group _ -> GroupSettings.ALL.keySet();
            case Owner.Clients _ -> new TreeSet<>(QuotaKey.ENFORCED);
            case Owner.Producer _ -> ProducerPlan.changeableSettings();
        };
    }

    static void check(Owner owner, Map<String, String> setting) {
        switch (owner) {
            case Owner.Topic _ -> Settings.ofTopic(setting, Settings.ofBroker(Map.of()));
            case Owner.Broker _, Owner.AllBrokers _ -> Settings.ofBroker(setting);
            case Owner.Group _ -> {}
            case Owner.Clients _ -> setting.forEach(QuotaKey::bytesPerSecond);
            case Owner.Producer _ -> ProducerPlan.checkValues(setting);
        }
    }

    static void write(FieldWriter json, Action.Configure configure) {
        switch (configure.owner()) {
            case Owner.Topic(String name) -> json.put("topic", name);
            case Owner.Broker(int id) -> json.put("broker", id);
            case Owner.Group(String name) -> json.put("group", name);
            case Owner.Clients(QuotaEntity entity) ->
                    entity.parts()
                            .forEach((type, name) ->
                                    json.put(
                                            type.equals(QuotaEntity.USER) ? "user" : "clientId",
                                            QuotaEntity.textOf(name)));
            case Owner.Producer(String name) -> json.put("producer", name);
            case Owner.AllBrokers() -> json.put("allBrokers", true);
        }
        json.put("setting", configure.setting());
        json.putUnlessNull("value", configure.value());
    }
}
