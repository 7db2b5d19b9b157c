package io.kvorum.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import io.kvorum.api.Internal;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.runtime.Metrics;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;

/** The arrows of the design: who may know whom. */
@ArchTag("slow")
@AnalyzeClasses(packages = "io.kvorum", importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
    private static final String[] PLUGINS = {
        "io.kvorum.audit..",
        "io.kvorum.tracing..",
        "io.kvorum.ratelimit..",
        "io.kvorum.memory..",
        "io.kvorum.raft..",
        "io.kvorum.wal..",
        "io.kvorum.storage..",
        "io.kvorum.transport.grpc..",
        "io.kvorum.transport.http.."
    };

    /** The other packages below {@code io.kvorum.server} belong to {@code core/server} and {@code core/directory}. */
    private static final String[] DISTRIBUTION = {
        "io.kvorum.server", "io.kvorum.server.wiring..", "io.kvorum.server.guice..", "io.kvorum.server.preparation.."
    };

    /** An embedded member has a memory budget instead. The exceptions derive it, run only in a process of their own, or set no limit. */
    @ArchTest
    static final ArchRule limitsDoNotFollowTheHeapOfTheJvm = noClasses()
            .that()
            .haveNameNotMatching(
                    ".*\\.(ConfigKey|PartSettings|HeapShare|BackgroundPreparation|WarmUp|MvccStore|RangeBuffer|HeapBuffers)")
            .should()
            .callMethod(Runtime.class, "maxMemory");

    @ArchTest
    static final ArchRule theSpiImportsTheJdkOnly = classes()
            .that()
            .resideInAPackage("io.kvorum.spi..")
            .and()
            .resideOutsideOfPackages("io.kvorum.spi.client..", "io.kvorum.spi.interceptor..", "io.kvorum.spi.service..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..", "javax.net.ssl..", "com.sun.management", "org.jspecify.annotations", "io.kvorum.spi..");

    @ArchTest
    static final ArchRule theClientPortMayNameTheApi = classes()
            .that()
            .resideInAPackage("io.kvorum.spi.client..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java..", "io.kvorum.spi..", "io.kvorum.api..");

    /** Authors of other parts run the contract kit without the api and its libraries. */
    @ArchTest
    static final ArchRule theContractKitNamesTheApiOnlyForPluginsThatHandleCalls = noClasses()
            .that()
            .resideInAPackage("io.kvorum.tck..")
            .and()
            .resideOutsideOfPackages("io.kvorum.tck.client..", "io.kvorum.tck.interceptor..", "io.kvorum.tck.service..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.kvorum.api..", "io.kvorum.spi.client..", "com.google.protobuf..");

    @ArchTest
    static final ArchRule theApiKnowsNoThreadStorageOrNetwork = noClasses()
            .that()
            .resideInAPackage("io.kvorum.api")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.kvorum.spi..", "io.kvorum.state..", "io.kvorum.engine..", "io.kvorum.server..", "io.netty..");

    /** Tools load it at each start, and applications have libraries of their own. Annotations on what may be null are never loaded. */
    @ArchTest
    static final ArchRule theClientKnowsNoServerAndNoLibraryButThatOfTheMessages = classes()
            .that()
            .resideInAPackage("io.kvorum.client..")
            .should()
            .onlyDependOnClassesThat(equivalentTo(Internal.class)
                    .or(resideInAnyPackage(
                            "java..",
                            "javax.net.ssl..",
                            "javax.naming..",
                            "com.google.protobuf..",
                            "org.jspecify.annotations",
                            "io.kvorum.client..",
                            "io.kvorum.host",
                            "io.kvorum.net..",
                            "io.kvorum.spi.runtime",
                            "io.kvorum.api.error..",
                            "io.kvorum.api.*pb..",
                            "io.kvorum.spi.tls..")));

    @ArchTest
    static final ArchRule whatTheClientSharesNeedsNoLibrary = classes()
            .that()
            .resideInAnyPackage("io.kvorum.host", "io.kvorum.net..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "javax.naming..",
                    "javax.net.ssl",
                    "javax.security.auth.x500",
                    "com.sun.management",
                    "org.jspecify.annotations",
                    "io.kvorum.host",
                    "io.kvorum.net..",
                    "io.kvorum.spi..");

    @ArchTest
    static final ArchRule theReplicationLibraryDependsOnlyOnTheSpi = classes()
            .that()
            .resideInAPackage("io.kvorum.replication..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..", "org.jspecify.annotations", "org.slf4j", "io.kvorum.spi..", "io.kvorum.replication..");

    @ArchTest
    static final ArchRule guiceStaysInTheCompositionRoot = noClasses()
            .that()
            .resideOutsideOfPackages("io.kvorum.server.wiring..", "io.kvorum.server.guice..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.google.inject..", "jakarta.inject..");

    @ArchTest
    static final ArchRule thePartsKnowNeitherEngineNorServer = noClasses()
            .that()
            .resideInAnyPackage(PLUGINS)
            .or()
            .resideInAPackage("io.kvorum.transport.netty..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.kvorum.state..", "io.kvorum.engine..", "io.kvorum.server..");

    @ArchTest
    static final ArchRule thePartsDoNotKnowOneAnother = SlicesRuleDefinition.slices()
            .assignedFrom(new PluginSlices(PLUGINS))
            .should()
            .notDependOnEachOther();

    @ArchTest
    static final ArchRule partsBelowTheEngineSeeOnlyBytes = noClasses()
            .that()
            .resideInAnyPackage("io.kvorum.memory..", "io.kvorum.raft..", "io.kvorum.wal..", "io.kvorum.storage..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.kvorum.api..", "com.google.protobuf..");

    /**
     * No consensus, no peers, no clients, no runtime with its threads and clocks: whatever looks at data, replays or compares it
     * needs no more than this. Of consensus it knows what an entry is.
     */
    @ArchTest
    static final ArchRule theStateKnowsNoMemberAroundIt = classes()
            .that()
            .resideInAPackage("io.kvorum.state..")
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(
                            "java..",
                            "io.kvorum.state..",
                            "io.kvorum.api.*pb",
                            "io.kvorum.api.answer",
                            "io.kvorum.api.error",
                            "io.kvorum.api.json",
                            "io.kvorum.api.v2",
                            "io.kvorum.spi",
                            "io.kvorum.spi.storage",
                            "com.google.protobuf..",
                            "com.github.benmanes.caffeine..",
                            "org.jspecify.annotations",
                            "org.pcollections..",
                            "org.slf4j..")
                    .or(belongToAnyOf(
                            Metrics.class, CommittedEntry.class, Member.class, Membership.class, AppliedState.class)));

    @ArchTest
    static final ArchRule theStateHasNoThread = noClasses()
            .that()
            .resideInAPackage("io.kvorum.state..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(Executor.class)
            .orShould()
            .callConstructor(Thread.class, Runnable.class)
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.time.Clock");

    @ArchTest
    static final ArchRule theEngineKnowsNoPart = noClasses()
            .that()
            .resideInAPackage("io.kvorum.engine..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.kvorum.memory..",
                    "io.kvorum.raft..",
                    "io.kvorum.wal..",
                    "io.kvorum.storage..",
                    "io.kvorum.transport..",
                    "io.kvorum.server..",
                    "io.netty..",
                    "io.grpc..");

    /** Custom builds choose their plug-ins and extensions, and embedded servers do not get the command-line tools. */
    @ArchTest
    static final ArchRule theServerNamesNoPluginOrTool = noClasses()
            .that()
            .resideInAPackage("io.kvorum.server..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("io.kvorum..")
                    .and(not(resideInAnyPackage(
                            "io.kvorum.api..",
                            "io.kvorum.spi..",
                            "io.kvorum.state..",
                            "io.kvorum.engine..",
                            "io.kvorum.server..",
                            "io.kvorum.client..",
                            "io.kvorum.host",
                            "io.kvorum.logging",
                            "io.kvorum.net..",
                            "io.kvorum.tls.."))));

    @ArchTest
    static final ArchRule theServersCoreKnowsNoWiring = noClasses()
            .that()
            .resideOutsideOfPackages(DISTRIBUTION)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(DISTRIBUTION);

    /** It names the exceptions, so that it also covers each new extension. */
    @ArchTest
    static final ArchRule extensionsKnowNeitherServerNorEngine = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.kvorum.server..", "io.kvorum.engine..", "io.kvorum.utl..", "io.kvorum.simulation..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.kvorum.server..", "io.kvorum.engine..");

    /** The server opens data directories for them. */
    @ArchTest
    static final ArchRule theOfflineToolsKnowNeitherServerNorPart = noClasses()
            .that()
            .resideInAPackage("io.kvorum.utl..")
            .should()
            .dependOnClassesThat(resideInAnyPackage("io.kvorum.server..", "io.kvorum.engine..")
                    .and(not(resideInAnyPackage("io.kvorum.server.offline"))))
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage(PLUGINS);

    /** They are the commands of a program that starts in no time. */
    @ArchTest
    static final ArchRule theCommandsForServersKnowNoState = noClasses()
            .that()
            .resideInAPackage("io.kvorum.ctl..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.kvorum.utl..", "io.kvorum.state..", "io.kvorum.server..");

    @ArchTest
    static final ArchRule theOfflineToolsDoNotDependOnKvorumctl = noClasses()
            .that()
            .resideInAPackage("io.kvorum.utl..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.kvorum.ctl..");

    /** Every command of kvorumctl loads it, from a class path without the server. */
    @ArchTest
    static final ArchRule theCommandLineLibraryDependsOnNoToolOrServer = classes()
            .that()
            .resideInAPackage("io.kvorum.cli..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "com.google.protobuf..",
                    "org.jspecify.annotations",
                    "io.kvorum.cli..",
                    "io.kvorum.client.keys",
                    "io.kvorum.host",
                    "io.kvorum.net",
                    "io.kvorum.api.json",
                    "io.kvorum.spi.config",
                    "io.kvorum.spi.volume",
                    "io.kvorum.api.*pb");

    @ArchTest
    static final ArchRule theCoreTakesTheWorldFromItsRuntime = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.kvorum.state..",
                    "io.kvorum.engine..",
                    "io.kvorum.raft..",
                    "io.kvorum.replication..",
                    "io.kvorum.memory..")
            .should()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(Math.class, "random")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.util.Random")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.util.concurrent.ThreadLocalRandom")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.util.concurrent.Executors")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.time.Instant")
            .orShould()
            .dependOnClassesThat(resideInAnyPackage("java.net..", "java.nio.channels..")
                    // A URL is a text with parts, and no network.
                    .and(not(belongToAnyOf(URI.class, URISyntaxException.class))))
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.nio.file.Files")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.io.File");

    /** Members with different settings of this kind would store different rows, and clients would read digits that they do not know. */
    @ArchTest
    static final ArchRule textsDoNotDependOnTheLanguageOfTheMachine = noClasses()
            .should()
            .callMethod(String.class, "format", String.class, Object[].class)
            .orShould()
            .callMethod(String.class, "formatted", Object[].class)
            .orShould()
            .callMethod(String.class, "toLowerCase")
            .orShould()
            .callMethod(String.class, "toUpperCase")
            .orShould()
            .callMethod(PrintStream.class, "printf", String.class, Object[].class)
            .orShould()
            .callMethod(PrintWriter.class, "printf", String.class, Object[].class);

    @ArchTest
    static final ArchRule theServersPackagesHaveNoCycles = SlicesRuleDefinition.slices()
            .matching("io.kvorum.server.(*)..")
            .should()
            .beFreeOfCycles();

    /** Every package counts, those inside of others too. */
    @ArchTest
    static final ArchRule packagesInsideOfPartsHaveNoCycles = CompositeArchRule.of(noCycles("io.kvorum.storage.(**)"))
            .and(noCycles("io.kvorum.wal.(**)"))
            .and(noCycles("io.kvorum.raft.(**)"))
            .and(noCycles("io.kvorum.replication.(**)"))
            .and(noCycles("io.kvorum.transport.(**)"))
            .and(noCycles("io.kvorum.state.(**)"))
            .and(noCycles("io.kvorum.engine.(**)"))
            .and(noCycles("io.kvorum.api.(**)"))
            .and(noCycles("io.kvorum.client.(**)"))
            .and(noCycles("io.kvorum.cli.(**)"))
            .and(noCycles("io.kvorum.utl.(**)"))
            .and(noCycles("io.kvorum.tck.(**)"))
            .and(noCycles("io.kvorum.simulation.(**)"));

    /** Reads the sources, because the optional plug-ins are not on this class path. */
    @ArchTest
    static void onlyTheVolumeSyncsRenamesAtomicallyAndSetsPermissions(JavaClasses unused) throws IOException {
        Pattern direct = Pattern.compile(
                "(?s)\\.force\\([^)]|MappedByteBuffer.*\\bforce\\b|getFD\\(|OpenOption\\.D?SYNC|\"rw[sd]\""
                        + "|ATOMIC_MOVE|\\.renameTo\\(|PosixFilePermission");
        List<String> users = new ArrayList<>();
        for (Path file : SourceTree.files(Path.of(".."))) {
            String path = file.toString().replace('\\', '/');
            if (path.contains("/src/main/java/")
                    && !path.startsWith("../examples/")
                    && !path.contains("/spi/volume/")
                    && direct.matcher(Files.readString(file)).find()) {
                users.add(file.getFileName().toString());
            }
        }
        assertThat(users)
                .as("files that bypass io.kvorum.spi.volume")
                .containsExactlyInAnyOrder(
                        "ChronicleAppender.java", // restricts the files that Chronicle Queue creates
                        "LogFiles.java", // restricts existing log files, which are not on a volume
                        "StreamTarget.java", // only reads permissions
                        "FileMode.java"); // only reads permissions
    }

    private static ArchRule noCycles(String packages) {
        return SlicesRuleDefinition.slices().matching(packages).should().beFreeOfCycles();
    }
}
