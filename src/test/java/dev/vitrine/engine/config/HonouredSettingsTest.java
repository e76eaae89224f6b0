package dev.vitrine.engine.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;

import dev.vitrine.Sweep;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;

/// The tables mark the settings that the engine implements. A setting must be marked if the code of
/// another package reads it, directly or as the default of a topic or group setting.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
class HonouredSettingsTest {
    private static final JavaClasses CLASSES =
            new ClassFileImporter().importPath(Path.of("target", "classes"));

    /// These classes only check settings, pass them on, or hide their values.
    private static final List<String> CHECK_ONLY =
            List.of("NodeConfig", "ClusterConfig", "Cluster", "ServerProperties", "HiddenFolder");

    @Test
    void exactlyTheUsedSettingsAreMarkedAsHonoured() throws Exception {
        TreeSet<String> topics = used(TopicSettings.class);
        TreeSet<String> groups = used(GroupSettings.class);
        TreeSet<String> brokers = used(BrokerSettings.class);
        brokers.addAll(originsOf(topics, TopicSettings.ALL.values()));
        brokers.addAll(originsOf(groups, GroupSettings.ALL.values()));

        assertThat(honoured(TopicSettings.ALL.values()))
                .as("the marks in topic.settings")
                .containsExactlyElementsOf(topics);
        assertThat(honoured(GroupSettings.ALL.values()))
                .as("the marks in group.settings")
                .containsExactlyElementsOf(groups);
        assertThat(honoured(BrokerSettings.ALL.values()))
                .as("the marks in broker.settings")
                .containsExactlyElementsOf(brokers);
    }

    private static TreeSet<String> used(Class<?> table) throws ReflectiveOperationException {
        TreeSet<String> names = new TreeSet<>();
        for (JavaClass javaClass : CLASSES) {
            if (javaClass.getPackageName().equals("dev.vitrine.engine.config")
                    || CHECK_ONLY.contains(javaClass.getSimpleName())) {
                continue;
            }
            for (JavaFieldAccess access : javaClass.getFieldAccessesFromSelf()) {
                if (access.getTargetOwner().isEquivalentTo(table)
                        && access.getTarget().getRawType().isEquivalentTo(Setting.class)) {
                    Setting setting =
                            (Setting) table.getField(access.getTarget().getName()).get(null);
                    names.add(setting.name());
                }
            }
        }
        return names;
    }

    private static List<String> originsOf(TreeSet<String> names, Iterable<Setting> table) {
        TreeSet<String> origins = new TreeSet<>();
        for (Setting setting : table) {
            if (names.contains(setting.name())) {
                setting.origins().forEach(origin -> origins.add(origin.name()));
            }
        }
        return List.copyOf(origins);
    }

    private static TreeSet<String> honoured(Iterable<Setting> table) {
        TreeSet<String> names = new TreeSet<>();
        for (Setting setting : table) {
            if (setting.honoured()) {
                names.add(setting.name());
            }
        }
        return names;
    }
}
