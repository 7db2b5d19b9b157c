package io.kvorum.e2e.docs.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's main path in Firefox. The other tests use Chromium. */
@Tag("deep")
final class FirefoxIT {
    @Test
    void aUserLogsInEditsWatchesAndLogsOut(@TempDir Path profile) throws IOException {
        try (Firefox browser = Firefox.start(profile);
                TestCluster cluster =
                        TestCluster.of(1).user("ann", "pw", "app/").start()) {
            Store anonymous = new Store(cluster.member(1).endpoint());
            var login = anonymous.call("auth/authenticate", Map.of("name", "ann", "password", "pw"));
            Store ann = new Store(anonymous.endpoint(), login.get("token").getAsString());
            ann.put("app/colour", "red");

            browser.open(ann.endpoint() + "/ui/#/watch/app/");
            browser.type("[autocomplete=username]", "ann");
            browser.type("[type=password]", "pw");
            browser.click("Log in");
            browser.see("Watching");
            browser.click("Keys");
            browser.click("app/");
            browser.click("colour");
            browser.click("Edit");
            browser.type("textarea", "green");
            browser.click("Save");
            browser.await("document.querySelector('pre.value').innerText === 'green'");
            assertThat(ann.get("app/colour")).isEqualTo("green");
            browser.click("History");
            browser.see("− red");
            // A link to the current address would replace the history entry, and Enter in the address bar does.
            browser.click("colour");
            browser.await("history.state !== null");
            browser.await("(location.assign(location.href), true)");
            browser.click("Watch");
            browser.see("1 change");
            browser.click("Cluster");
            browser.see("Healthy");

            browser.click("Log out");
            browser.see("Authentication is enabled.");
            browser.await("(history.go(-2), true)");
            browser.await("location.hash === '#/keys'");
        }
    }
}
