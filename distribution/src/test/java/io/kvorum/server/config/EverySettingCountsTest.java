package io.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.config.setting.FeatureGate;
import io.kvorum.server.config.setting.Setting;
import io.kvorum.server.config.setting.SettingCatalog;
import io.kvorum.server.config.setting.SettingTable;
import io.kvorum.server.config.setting.Standing;
import io.kvorum.server.config.setting.TransportSecurity;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import io.kvorum.spi.config.ConfigKey;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Nothing that can be given is accepted in silence and without effect: code reads it, or a warning says that none does. */
@Tag("slow")
final class EverySettingCountsTest {
    private static final PluginRegistry PARTS =
            PluginRegistry.of(PluginLoader.load(EverySettingCountsTest.class.getClassLoader(), Optional.empty()));
    private static final SettingCatalog CATALOG = new SettingCatalog(SettingTable.create(), PARTS);
    private static final JavaClasses CODE = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.kvorum");

    /** Where keys are declared: a constant, or a component of a constant record. */
    private static final IdentityHashMap<ConfigKey<?>, String> DECLARATIONS = declarations();

    /** The classes whose methods take a constant or call a method, but for lists of all settings. */
    private static final Map<String, List<String>> ACCESSES = accesses();

    private static Stream<Setting> settings() {
        return CATALOG.table().settings().stream();
    }

    @ParameterizedTest
    @MethodSource("settings")
    void aSettingOfTheServerIsReadOrWarnsThatItIsNot(Setting setting) {
        if (setting.standing() instanceof Standing.Ignored) {
            String value = "=" + another(setting.key());
            // A certificate and its key come together.
            String[] flags = setting.name().startsWith("client-")
                    ? new String[] {"--client-cert-file" + value, "--client-key-file" + value}
                    : new String[] {"--" + setting.name() + value};
            assertThat(warnings(flags))
                    .anyMatch(warning ->
                            warning.startsWith("--" + setting.name() + "=") && warning.contains(") has no effect: "));
        } else if (setting.standing() instanceof Standing.Active
                && CATALOG.partKeys(setting.name()).isEmpty()) {
            assertThat(readers(setting.key()))
                    .as("code that reads --" + setting.name())
                    .isNotEmpty();
        }
    }

    @Test
    void aSettingOfAPartIsReadByIt() {
        List<String> unread = new ArrayList<>();
        for (Part part : PARTS.parts()) {
            part.factory().configKeys().stream()
                    .filter(key -> readers(key).isEmpty())
                    .forEach(key -> unread.add(part.settingName(key)));
        }
        assertThat(unread).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aFeatureGateIsReadOrWarnsThatItIsNot(FeatureGate gate) {
        boolean all = gate == FeatureGate.ALL_ALPHA || gate == FeatureGate.ALL_BETA;
        boolean open = gate.stage() == FeatureGate.Stage.BETA && !all;
        String needed = gate == FeatureGate.LEASE_CHECKPOINT_PERSIST ? "LeaseCheckpoint=true," : "";
        String change = gate.etcdName() + "=" + !open;
        boolean warns = warnings("--feature-gates=" + needed + change).stream()
                .anyMatch(warning -> warning.startsWith("--feature-gates=" + change + " has no effect: "));
        boolean read = ACCESSES.getOrDefault(FeatureGate.class.getName() + "." + gate.name(), List.of()).stream()
                .anyMatch(reader -> !reader.startsWith(FeatureGate.class.getPackageName()));
        // What is kept of leases always survives a restart.
        boolean always = gate == FeatureGate.LEASE_CHECKPOINT_PERSIST;
        assertThat(warns).isNotEqualTo(read || all || always);
    }

    @Test
    void allGatesOfAStageAtOnceTellWhichOfThemChangeNothing() {
        assertThat(warnings("--feature-gates=AllAlpha=true"))
                .hasSize(2)
                .anyMatch(warning -> warning.startsWith("--feature-gates=PriorityRequest=true has no effect: "))
                .anyMatch(
                        warning -> warning.startsWith("--feature-gates=StopGRPCServiceOnDefrag=true has no effect: "));
    }

    @Test
    void aValueThatChangesNothingByItsNatureIsTakenSilently() {
        assertThat(warnings(
                        "--max-wals=5",
                        "--enable-pprof=false",
                        "--socket-reuse-address",
                        "--feature-gates=AllBeta=true"))
                .isEmpty();
    }

    @Test
    void theWarningsAreShownWithTheSettingsToo() {
        assertThat(Printout.effective(read("--max-wals=7")))
                .endsWith(warnings("--max-wals=7").get(0) + "\n");
    }

    private static List<String> warnings(String... flags) {
        return read(flags).warnings();
    }

    private static Configuration read(String... flags) {
        return ((Request.Start) new ConfigurationSources(flags, Map.of()).read(folder -> PARTS)).configuration();
    }

    /** A value that is not the default. */
    private static <T> String another(ConfigKey<T> key) {
        return switch (key.type()) {
            case "boolean" -> key.defaultValue().equals(Optional.of(true)) ? "false" : "true";
            case "number" -> "77";
            case "duration" -> "77s";
            default -> "another";
        };
    }

    private static List<String> readers(ConfigKey<?> key) {
        String declaration = DECLARATIONS.get(key);
        return declaration == null ? List.of() : ACCESSES.getOrDefault(declaration, List.of());
    }

    private static Map<String, List<String>> accesses() {
        Map<String, List<String>> accesses = new HashMap<>();
        CODE.forEach(type -> type.getAccessesFromSelf().stream()
                .filter(access ->
                        !List.of("<clinit>", "all").contains(access.getOrigin().getName()))
                .forEach(access -> accesses.computeIfAbsent(target(access), absent -> new ArrayList<>())
                        .add(access.getOriginOwner().getName())));
        return accesses;
    }

    private static String target(JavaAccess<?> access) {
        return access.getTargetOwner().getName() + "." + access.getTarget().getName();
    }

    private static IdentityHashMap<ConfigKey<?>, String> declarations() {
        IdentityHashMap<ConfigKey<?>, String> declarations = new IdentityHashMap<>();
        CODE.forEach(type -> type.getFields().stream()
                .filter(field -> field.getRawType().isEquivalentTo(ConfigKey.class))
                .map(field -> field.reflect())
                .filter(field -> Modifier.isStatic(field.getModifiers()))
                .forEach(field -> declarations.put(
                        (ConfigKey<?>) valueOf(field), field.getDeclaringClass().getName() + "." + field.getName())));
        for (TransportSecurity side : List.of(TransportSecurity.CLIENTS, TransportSecurity.PEERS)) {
            for (RecordComponent component : TransportSecurity.class.getRecordComponents()) {
                declarations.put(
                        (ConfigKey<?>) valueOf(component, side),
                        TransportSecurity.class.getName() + "." + component.getName());
            }
        }
        return declarations;
    }

    private static Object valueOf(Field field) {
        try {
            field.setAccessible(true);
            return field.get(null);
        } catch (IllegalAccessException impossible) {
            throw new LinkageError(field.getName(), impossible);
        }
    }

    private static Object valueOf(RecordComponent component, Object record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError(component.getName(), impossible);
        }
    }
}
