package io.kvorum.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.server.directory.NodeIdentity.Stage;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BirthTest {
    private static final String OWN_URL = "http://10.0.0.2:2380";
    private static final MemberId NEWCOMER = new MemberId(77);

    @TempDir
    Path parent;

    private DataDirectory directory;

    @BeforeEach
    void openDirectory() {
        directory = DataDirectory.open(
                Volume.local(), InstantSource.system(), parent.resolve("data"), Optional.empty(), false);
    }

    @AfterEach
    void closeDirectory() {
        directory.close();
    }

    private Birth birth(String... flags) {
        return ManualStart.in(directory, Settings.of(flags), new FixedNames(), new FixedAnswers());
    }

    private NodeIdentity bornAndStarted(String... flags) {
        NodeIdentity identity = birth(flags).identity();
        directory.reach(Stage.STARTED);
        return identity.at(Stage.STARTED);
    }

    @Test
    void c61_anEmptyDirectoryFoundsACluster() {
        Birth birth = birth("--name=n1");
        assertThat(birth.bootstrap()).isInstanceOf(Bootstrap.New.class);
        assertThat(birth.identity().stage()).isEqualTo(Stage.BEGUN);
        assertThat(directory.identity()).contains(birth.identity());
    }

    @Test
    void c61_aFirstStartThatDidNotSucceedMayBeRepeatedWithOtherSettings() {
        Birth first = birth();
        Birth second = birth("--initial-cluster-token=other");
        assertThat(second.bootstrap()).isInstanceOf(Bootstrap.New.class);
        assertThat(second.identity().clusterId()).isNotEqualTo(first.identity().clusterId());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--discovery=https://discovery.example/1", "--proxy=on", "--proxy=readonly"})
    void aWayToStartThatOnlyEtcdHasStopsOnlyAMemberWithoutData(String flag) {
        assertThatThrownBy(() -> birth(flag)).hasMessageContainingAll(flag.split("=")[0], "not supported");

        NodeIdentity known = bornAndStarted();
        assertThat(birth(flag).identity()).isEqualTo(known);
    }

    @Test
    void aLeftoverDiscoveryUrlDoesNotStopAListedFounder() {
        Birth birth =
                birth("--discovery=https://discovery.example/1", "--initial-cluster=default=http://localhost:2380");
        assertThat(birth.bootstrap()).isInstanceOf(Bootstrap.New.class);
    }

    @Test
    void c60_aMemberWithDataKeepsItsIdsWhateverTheInitialSettingsSay() {
        NodeIdentity known = bornAndStarted();
        Birth again = birth(
                "--initial-cluster-token=other",
                "--initial-cluster-state=existing",
                "--initial-cluster=a=http://10.0.0.1:2380,b=http://10.0.0.2:2380");
        assertThat(again.identity()).isEqualTo(known);
        assertThat(again.bootstrap()).isInstanceOf(Bootstrap.Restart.class);
    }

    @Test
    void c70_forceNewClusterNeedsData() {
        assertThatThrownBy(() -> birth("--force-new-cluster"))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("--force-new-cluster needs the data of an existing member")
                .hasMessageContaining(directory.root().toString());
    }

    @Test
    void c70_forceNewClusterKeepsTheIds() {
        NodeIdentity known = bornAndStarted();
        Birth forced = birth("--force-new-cluster");
        assertThat(forced.identity()).isEqualTo(known);
        assertThat(forced.bootstrap()).isInstanceOf(Bootstrap.ForceNew.class);
    }

    @Test
    void dataAreNotReadByOtherPartsThanThoseThatWroteThem() {
        bornAndStarted("--storage=mapdb");
        assertThatThrownBy(() -> birth("--storage=memory"))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("were written with --storage=mapdb, and --storage=memory cannot read them");
    }

    @Test
    void aLogGoesOnWithWhatAnotherOneWroteThatHasTheSameFiles() {
        NodeIdentity known = bornAndStarted("--wal=chronicle");
        assertThat(birth("--wal=file").identity()).isEqualTo(known.withWal("file"));
        assertThat(directory.identity()).contains(known.withWal("file"));
        assertThat(birth("--wal=chronicle").identity()).isEqualTo(known);
        assertThat(directory.identity()).contains(known);
    }

    @Test
    void aFirstStartThatWasCutShortMayBeRepeatedWithALogThatHasTheSameFiles() throws IOException {
        birth("--wal=chronicle");
        Files.createFile(directory.of("wal").resolve("segment"));
        assertThat(birth("--wal=file").identity().wal()).isEqualTo("file");
        directory.reach(Stage.PROMISED);
        Birth again = birth("--wal=chronicle");
        assertThat(again.bootstrap()).isInstanceOf(Bootstrap.New.class);
        assertThat(directory.identity()).contains(again.identity());
        assertThat(again.identity().wal()).isEqualTo("chronicle");
        assertThat(again.identity().stage()).isEqualTo(Stage.PROMISED);
    }

    @Test
    void aLogOfAnotherFirstStartIsNotTakenOver() throws IOException {
        birth();
        Files.createFile(directory.of("wal").resolve("segment"));
        assertThat(birth().bootstrap()).isInstanceOf(Bootstrap.New.class);
        assertThatThrownBy(() -> birth("--initial-cluster-token=other"))
                .hasMessageContaining("a failed startup with different settings left or found a log in");
    }

    @Test
    void aStateIsNotRestoredBesideALogThatWouldChangeIt() throws IOException {
        Path segment = Files.createFile(directory.of("wal").resolve("segment"));
        assertThatThrownBy(this::restored)
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining(directory.of("wal") + " already contains a write-ahead log");
        assertThat(directory.identity()).isEmpty();
        Files.delete(segment);
        restored();
        Files.createFile(segment);
        assertThat(restored().bootstrap())
                .as("after a restore that was cut short")
                .isInstanceOf(Bootstrap.New.class);
    }

    /** It would have an empty store, or a part of the data, and look healthy. */
    @Test
    void aMemberDoesNotStartWithHalfASnapshot() {
        restored();
        assertThatThrownBy(this::birth)
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("a snapshot restore was interrupted in " + directory.root())
                .hasMessageContaining("Delete " + directory.root().resolve("member"));
        restored();
        directory.reach(Stage.STARTED);
        assertThat(birth().bootstrap()).as("killed when everything was there").isInstanceOf(Bootstrap.Restart.class);
        directory.endRestoration();
        assertThat(directory.root().resolve("member/kvorum.restoring")).doesNotExist();
    }

    private Birth restored() {
        return Birth.ofRestored(Settings.of(), directory, new FixedNames());
    }

    @Test
    void c62_aFirstStartThatMayHaveVotedIsRepeatedAsItWasOrNotAtAll() {
        NodeIdentity identity = birth().identity();
        directory.reach(Stage.PROMISED);
        Birth again = birth();
        assertThat(again.bootstrap()).isInstanceOf(Bootstrap.New.class);
        assertThat(again.identity()).isEqualTo(identity.at(Stage.PROMISED));
        assertThat(directory.identity()).contains(identity.at(Stage.PROMISED));
        assertThatThrownBy(() -> birth("--initial-cluster-token=other"))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("was interrupted after it may have voted")
                .hasMessageContaining("start it with its original settings");
        assertThatThrownBy(() -> birth("--wal=memory", "--storage=memory"))
                .hasMessageContaining("were written with --wal=chronicle, and --wal=memory cannot read them");
        assertThatThrownBy(() -> birth("--force-new-cluster"))
                .hasMessageContaining("needs the data of an existing member");
    }

    @Test
    void c64_aMemberThatJoinsTakesItsIdsFromTheCluster() {
        Birth birth = join(Clusters.added(NEWCOMER, OWN_URL));
        assertThat(birth.identity().memberId()).isEqualTo(NEWCOMER);
        assertThat(birth.identity().clusterId()).isEqualTo(Clusters.ID);
        assertThat(((Bootstrap.Join) birth.bootstrap()).known().voters()).containsExactly(new MemberId(1), NEWCOMER);
    }

    @Test
    void c64_aMemberThatMayHaveVotedJoinsAgainThoughTheOthersKnowIt() {
        join(Clusters.added(NEWCOMER, OWN_URL));
        Member published = Clusters.started(NEWCOMER, "n2", OWN_URL);
        assertThatThrownBy(() -> join(published)).hasMessageContaining("has already been bootstrapped");
        directory.reach(Stage.PROMISED);
        Birth again = join(published);
        assertThat(again.bootstrap()).isInstanceOf(Bootstrap.Join.class);
        assertThat(again.identity().stage()).isEqualTo(Stage.PROMISED);
    }

    private Birth join(Member self) {
        String other = "http://10.0.0.1:2380";
        FixedAnswers answers =
                new FixedAnswers().at(other, Clusters.of(Clusters.started(new MemberId(1), "n1", other), self));
        return ManualStart.in(
                directory,
                Settings.of(
                        "--name=n2",
                        "--initial-cluster-state=existing",
                        "--initial-cluster=n1=" + other + ",n2=" + OWN_URL,
                        "--peer-transport=memory"),
                new FixedNames(),
                answers);
    }
}
