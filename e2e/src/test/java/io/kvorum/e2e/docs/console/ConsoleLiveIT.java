package io.kvorum.e2e.docs.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kvorum.testing.TestCluster;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Open pages follow the server, or say that they do not. */
final class ConsoleLiveIT extends ConsoleFixture {
    private static final String CHANGES = ".changes .name";

    @Test
    void aWatchMissesNothingDuringARestartOrWhileAnotherPageIsShown() {
        open("watch/w/");
        browser.see("Waiting for changes");
        store.put("w/before", "");
        browser.see("1 change");
        cluster.member(1).stop();
        try {
            browser.see("Interrupted");
            // The page reconnects only while it is shown, so this write is certain to precede the new watch.
            browser.click("Leases");
            browser.seeNo("Interrupted");
        } finally {
            cluster.member(1).start();
        }
        store.put("w/missed", "");
        browser.evaluate("history.back()");
        browser.see("Watching");
        store.put("w/after", "");
        browser.seeAll(CHANGES, "w/after", "w/missed", "w/before");
        assertThat(browser.text()).doesNotContain("may be missing");
    }

    @Test
    void aFrozenMemberOutdatesThePageAndACompactionLeavesAMarkedGap() {
        try (FreezingProxy proxy = new FreezingProxy(store.endpoint())) {
            browser.open(proxy.address() + "/ui/#/watch/gap/");
            browser.see("Watching");
            proxy.freeze();
            browser.see("This page may be out of date");
            browser.seeNo("Watching");
            store.put("gap/lost", "");
            JsonObject header =
                    store.call("kv/put", Map.of("key", Store.base64("other"))).getAsJsonObject("header");
            store.call("kv/compaction", Map.of("revision", header.get("revision"), "physical", true));
            store.put("gap/kept", "");
            proxy.thaw();
            browser.see("Changes may be missing here");
            browser.seeAll(CHANGES, "gap/kept");

            browser.click("Cluster");
            browser.see("Healthy");
            proxy.freeze();
            browser.see("This member does not respond.");
            browser.seeNo("Healthy");
            proxy.thaw();
            browser.see("Healthy");
            browser.seeNo("out of date");
        }
    }

    @Test
    void aMemberWithoutAQuorumOutdatesThePage() {
        try (TestCluster pair = TestCluster.of(2).start()) {
            browser.open(pair.member(1).endpoint() + "/ui/#/watch/q/");
            browser.see("Watching");
            pair.member(2).kill();
            browser.see("This member has no leader.");
            browser.seeNo("Watching");
            browser.click("Cluster");
            browser.see("No quorum");
        }
    }

    @Test
    void anExpiredLeaseDisappearsAndARenewedOneShowsItsTime() {
        store.attach("lease/expires", store.grant(3600));
        String renewed = store.grant(6900);
        store.attach("lease/renewed", renewed);
        open("leases");
        browser.see("lease/expires");
        cluster.forward(Duration.ofSeconds(4000));
        browser.seeNo("lease/expires");
        browser.await("/^4\\d min/.test(document.querySelector('.left').innerText)");
        store.call("lease/keepalive", Map.of("ID", renewed));
        browser.await("/^1 h 5\\d min/.test(document.querySelector('.left').innerText)");
        browser.see("lease/renewed");
        store.call("lease/revoke", Map.of("ID", renewed));
        browser.see("No leases");
    }

    @Test
    void aLeaseIsRevokedOnlyWithTheKeysThatWereCounted() {
        String lease = store.grant(3600);
        open("leases/" + Long.toHexString(Long.parseLong(lease)));
        browser.see("none");
        store.attach("late/1", lease);
        browser.click("Revoke");
        browser.see("Its key is deleted with it.");
        store.attach("late/2", lease);
        browser.click("Revoke");
        browser.see("the lease was not revoked");
        assertThat(store.get("late/2")).isNotNull();
        browser.click("Cancel");
        browser.click("Revoke");
        browser.see("Its 2 keys are deleted with it.");
        browser.click("Revoke");
        browser.see("Revoked.");
        assertThat(store.get("late/2")).isNull();
    }

    @Test
    void aLeasesKeysStayExpandedWhenTheyChange() {
        String lease = store.grant(3600);
        IntStream.range(0, 5).forEach(number -> store.attach("l/" + number, lease));
        open("leases/" + Long.toHexString(Long.parseLong(lease)));
        browser.click("and 1 more");
        store.attach("l/5", lease);
        browser.seeAll("td .line", "l/0", "l/1", "l/2", "l/3", "l/4", "l/5");
        store.call("lease/revoke", Map.of("ID", lease));
    }

    @Test
    void aPermissionThatIsGrantedMeanwhileShowsItsKeys() {
        try (TestCluster secured = TestCluster.of(1).user("carol", "pw", "own/").start()) {
            Store anonymous = new Store(secured.member(1).endpoint());
            var login =
                    Map.of("name", "root", "password", secured.rootPassword().orElseThrow());
            String token =
                    anonymous.call("auth/authenticate", login).get("token").getAsString();
            Store root = new Store(anonymous.endpoint(), token);
            root.put("shared/key", "");
            root.call("auth/role/add", Map.of("name", "reader"));
            var permission = Map.of("permType", "READ", "key", Store.base64("shared/key"));
            root.call("auth/role/grant", Map.of("name", "reader", "perm", permission));
            browser.open(anonymous.endpoint() + "/ui/#/folder/shared/");
            browser.fill("Name", "carol");
            browser.fill("Password", "pw");
            browser.click("Log in");
            browser.see("No readable keys");
            root.call("auth/user/grant", Map.of("user", "carol", "role", "reader"));
            browser.seeAll(".entries .name", "key");
        }
    }

    @Test
    void countsAndSearchResultsFollowTheStore() {
        String count = "[title='tree/'] .count";
        String longKey = "tree/" + "long-".repeat(100) + "Needle";
        store.put("tree/a", "");
        store.put("tree/b", "");
        open("keys/tree/a");
        browser.seeAll(count, "2");
        browser.click("Delete");
        browser.click("Delete");
        browser.seeAll(count, "1");

        browser.fill("Find keys", "needle");
        browser.see("0 found");
        browser.click("New");
        browser.fill("Key", "tree/needle");
        browser.click("Create");
        browser.see("1 found");
        store.put(longKey, "");
        browser.seeAll(".found mark", "Needle", "needle");
        browser.await(
                "[...document.querySelectorAll('.found .name')].every(one => one.scrollWidth <= one.clientWidth)");

        browser.fill("Find keys", "");
        browser.go("folder/tree/");
        browser.see("3 keys");
        store.delete(longKey);
        browser.seeAll(".entries .name", "b", "needle");
        browser.seeAll(count, "2");
        store.call("kv/deleterange", Map.of("key", Store.base64("\0"), "range_end", Store.base64("\0")));
        browser.see("No keys yet");
        browser.see("This folder is empty");
    }

    @Test
    void aKeyBeyondTheFirstPageOfItsFolderIsRevealed() {
        var puts = IntStream.range(1000, 1120)
                .mapToObj(number -> Map.of("request_put", Map.of("key", Store.base64("far/" + number + "/key"))))
                .toList();
        store.call("kv/txn", Map.of("success", puts));
        open("keys/far/1115/key");
        browser.await("document.querySelector('[aria-selected=true]').title === 'far/1115/key'");
        browser.click("Show more");
        browser.see("1119/");
        browser.seeAll("[title='far/1115/'] .name, [aria-selected=true]", "1115/", "key");
    }
}
