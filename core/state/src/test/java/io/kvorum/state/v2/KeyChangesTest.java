package io.kvorum.state.v2;

import static io.kvorum.state.v2.KeyWorld.NOW;
import static io.kvorum.state.v2.KeyWorld.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.v2pb.Action;
import io.kvorum.api.v2pb.KeyWriteRequest;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What requests do to the tree. */
class KeyChangesTest {
    private final KeyWorld world = new KeyWorld();

    @Test
    void v64v66v68v69_setMakesDirectoriesAndReplacesFiles() {
        assertThat(world.set("/a/b/c", "1")).isEqualTo("set /a/b/c=1 @4/4");
        assertThat(world.set("/a/b/c", "2")).isEqualTo("set /a/b/c=2 @5/5 before /a/b/c=1 @4/4");
        assertThat(world.getAll("/")).isEqualTo("get / @0/0 [/a/ @4/4 [/a/b/ @4/4 [/a/b/c=2 @5/5]]]");
    }

    @Test
    void v67_whatCannotBeSet() {
        world.set("/f", "1");
        world.write(request(Action.SET, "/d").setDirectory(true));
        assertThat(world.set("/f/x/y", "1")).isEqualTo("104 /f @5");
        assertThat(world.set("/", "1")).isEqualTo("107 / @5");
        assertThat(world.set("/d", "1")).isEqualTo("102 /d @5");
        assertThat(world.write(request(Action.SET, "/d").setDirectory(true))).isEqualTo("102 /d @5");
    }

    @Test
    void v70_aDirectoryMayReplaceAFile() {
        world.set("/f", "1");
        assertThat(world.write(request(Action.SET, "/f").setDirectory(true).setValue("x")))
                .isEqualTo("set /f/ @5/5 before /f=1 @4/4");
        assertThat(world.set("/f/x", "1")).isEqualTo("set /f/x=1 @6/6");
    }

    @Test
    void v72_aMissingNodeIsToldByTheFirstNameThatIsNotThere() {
        world.set("/a/f", "1");
        assertThat(world.get("/x/y/z")).isEqualTo("100 /x @4");
        assertThat(world.get("/a/y/z")).isEqualTo("100 /a/y @4");
        assertThat(world.get("/a/f/z")).isEqualTo("104 /a/f @4");
    }

    @Test
    void v73v93_listingsLeaveHiddenNodesOut() {
        world.set("/d/_h/x", "1");
        world.set("/d/v", "1");
        world.set("/_top", "1");
        assertThat(world.getAll("/")).isEqualTo("get / @0/0 [/d/ @4/4 [/d/v=1 @5/5]]");
        assertThat(world.get("/d/_h")).isEqualTo("get /d/_h/ @4/4 [/d/_h/x=1 @4/4]");
    }

    @Test
    void v74_nodesComeInTheOrderOfTheBytesOfTheirKeys() {
        for (String name : new String[] {"b", "a", "\ud83d\ude00", "\uffee", "é", "aa", "Z"}) {
            world.set("/d/" + name, "");
        }
        assertThat(world.get("/d").replaceAll(" @\\d+/\\d+|=", ""))
                .isEqualTo("get /d/ [/d/Z, /d/a, /d/aa, /d/b, /d/é, /d/\uffee, /d/\ud83d\ude00]");
    }

    @Test
    void v77_createWantsNothingThere() {
        assertThat(world.write(Action.CREATE, "/a", "1")).isEqualTo("create /a=1 @4/4");
        assertThat(world.write(Action.CREATE, "/a", "2")).isEqualTo("105 /a @4");
        assertThat(world.write(Action.CREATE, "/a/b", "2")).isEqualTo("104 /a @4");
        assertThat(world.write(Action.CREATE, "/", "2")).isEqualTo("107 / @4");
    }

    @Test
    void v79v80v81v101v216_updateKeepsTheCreation() {
        world.set("/f", "1");
        world.set("/d/x", "1");
        assertThat(world.write(Action.UPDATE, "/f", "2")).isEqualTo("update /f=2 @6/4 before /f=1 @4/4");
        assertThat(world.write(Action.UPDATE, "/f", "")).isEqualTo("update /f= @7/4 before /f=2 @6/4");
        assertThat(world.write(Action.UPDATE, "/d", "x")).isEqualTo("102 /d @7");
        assertThat(world.write(Action.UPDATE, "/no", "x")).isEqualTo("100 /no @7");
        assertThat(world.write(request(Action.UPDATE, "/d").setTtl(9)))
                .isEqualTo("update /d/ until 1009000 ttl 9 @8/5 before /d/ @5/5");
        assertThat(world.get("/d")).contains("@5/5 [/d/x=1 @5/5]");
    }

    @Test
    void v84v85_compareAndSwapTellsWhatDiffers() {
        world.set("/f", "1");
        KeyWriteRequest.Builder swap = request(Action.COMPARE_AND_SWAP, "/f").setValue("2");
        assertThat(world.write(swap.clone().setPreviousValue("x"))).isEqualTo("101 [x != 1] @4");
        assertThat(world.write(swap.clone().setPreviousIndex(-1))).isEqualTo("101 [18446744073709551615 != 4] @4");
        assertThat(world.write(swap.clone().setPreviousValue("x").setPreviousIndex(3)))
                .isEqualTo("101 [x != 1] [3 != 4] @4");
        assertThat(world.write(swap.clone().setPreviousValue("1").setPreviousIndex(4)))
                .isEqualTo("compareAndSwap /f=2 @5/4 before /f=1 @4/4");
    }

    @Test
    void v87v88_directoriesGoOnlyIfThatIsMeant() {
        world.set("/d/_x", "1");
        assertThat(world.write(request(Action.DELETE, "/d"))).isEqualTo("102 /d @4");
        assertThat(world.write(request(Action.DELETE, "/d").setDirectory(true))).isEqualTo("108 /d @4");
        assertThat(world.write(request(Action.DELETE, "/d").setRecursive(true)))
                .isEqualTo("delete /d/ @5/4 before /d/ @4/4");
        assertThat(world.write(request(Action.DELETE, "/d"))).isEqualTo("100 /d @5");
        assertThat(world.write(request(Action.DELETE, "/").setRecursive(true))).isEqualTo("107 / @5");
        assertThat(world.keys.bytes()).isZero();
    }

    @Test
    void v89_compareAndDelete() {
        world.set("/f", "1");
        KeyWriteRequest.Builder delete = request(Action.COMPARE_AND_DELETE, "/f");
        assertThat(world.write(delete.clone().setPreviousValue("2"))).isEqualTo("101 [2 != 1] @4");
        assertThat(world.write(delete.clone().setPath("/").setPreviousIndex(4))).isEqualTo("102  @4");
        assertThat(world.write(delete.clone().setPreviousValue("1")))
                .isEqualTo("compareAndDelete /f @5/4 before /f=1 @4/4");
    }

    @Test
    void v90v91_orderedKeysAreNamedByTheirIndex() {
        KeyWriteRequest.Builder post =
                request(Action.CREATE, "/q").setInOrder(true).setValue("1");
        assertThat(world.write(post)).isEqualTo("create /q/00000000000000000004=1 @4/4");
        world.set("/f", "");
        assertThat(world.write(post)).isEqualTo("create /q/00000000000000000006=1 @6/6");
        assertThat(world.write(post.clone().setPath("/f"))).isEqualTo("104 /f @6");
        assertThat(world.write(post.clone().setPath("/"))).isEqualTo("create /00000000000000000007=1 @7/7");
    }

    /** Members must agree, whatever the languages of their machines are. */
    @Test
    void v91_orderedKeysHaveTheSameDigitsEverywhere() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("fa-IR"));
        try {
            assertThat(world.write(request(Action.CREATE, "/q").setInOrder(true).setValue("1")))
                    .startsWith("create /q/00000000000000000004=1");
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void v96_aLifetimeMayBeNothingOrTooLongToEnd() {
        assertThat(world.write(request(Action.SET, "/a").setTtl(0))).isEqualTo("set /a= until 1000000 ttl 0 @4/4");
        assertThat(world.write(request(Action.SET, "/b").setTtl(9_223_372_037L)))
                .isEqualTo("set /b= @5/5");
        assertThat(world.write(request(Action.SET, "/c").setTtl(-1))).isEqualTo("set /c= @6/6");
    }

    @Test
    void v53v99_whatHasEndedIsThereUntilTheNextRound() {
        world.write(request(Action.SET, "/f").setTtl(2));
        Map<Integer, Integer> secondsLeft = Map.of(0, 2, 999, 2, 1_000, 1, 1_999, 1, 2_000, 0, 2_999, 0, 3_000, -1);
        secondsLeft.forEach((later, ttl) -> {
            world.time = NOW + later;
            assertThat(world.get("/f")).as("after %d ms", later).contains(" ttl " + ttl + " ");
        });
        world.expire(NOW + 3_000);
        assertThat(world.get("/f")).startsWith("100");
    }

    @Test
    void v97v98v101_lifetimesEndSoonestFirstAndDirectoriesWithAllThatIsInThem() {
        world.write(request(Action.SET, "/late").setTtl(9));
        world.write(request(Action.SET, "/d").setDirectory(true).setTtl(2));
        world.write(request(Action.SET, "/d/x").setTtl(3));
        world.write(request(Action.SET, "/early").setTtl(1));
        world.expire(NOW + 999);
        assertThat(world.get("/early")).startsWith("get");
        world.expire(NOW + 4_500);
        assertThat(world.getAll("/")).matches("get / @0/0 \\[/late= until 1009000 [^,]*]");
        assertThat(world.get("/d")).isEqualTo("100 /d @9");
    }

    @Test
    void v71v82v86_aChangeWithoutLifetimeMakesTheNodeStay() {
        for (Action action : new Action[] {Action.SET, Action.UPDATE, Action.COMPARE_AND_SWAP}) {
            world.write(request(Action.SET, "/f").setTtl(1));
            world.write(request(action, "/f"));
        }
        world.expire(NOW + 5_000);
        assertThat(world.get("/f")).isEqualTo("get /f= @9/8");
    }

    @Test
    void v100_aRefreshKeepsTheValue() {
        KeyWriteRequest.Builder refresh =
                request(Action.SET, "/f").setRefresh(true).setTtl(5);
        assertThat(world.write(refresh)).isEqualTo("100 /f @3");
        world.set("/f", "1");
        assertThat(world.write(refresh)).isEqualTo("set /f=1 until 1005000 ttl 5 @5/5 before /f=1 @4/4");
        assertThat(world.write(refresh.clone().setAction(Action.UPDATE))).startsWith("update /f=1 until");
        assertThat(world.write(
                        refresh.clone().setAction(Action.COMPARE_AND_SWAP).setPreviousValue("1")))
                .startsWith("compareAndSwap /f=1 until");
    }

    @Test
    void whatIsNoChangeIsRefusedBeforeTheLog() {
        assertThatThrownBy(() -> KeysV2Part.check(request(Action.GET, "/f").build()))
                .hasMessage("no change of a key: 0");
        assertThatThrownBy(() ->
                        KeysV2Part.check(request(Action.SET, "x".repeat(20_000)).build()))
                .hasMessage("a path of 20000 characters is too long");
    }
}
