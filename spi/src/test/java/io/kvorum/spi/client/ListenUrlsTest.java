package io.kvorum.spi.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class ListenUrlsTest {
    @Test
    void aHostIsANameOrAnAddress() {
        String urls = "redis://shop_etcd0:6379,rediss://[::1]:65535,redis://10.0.0.1:0";
        assertThat(ListenUrls.setting("urls", "redis", 0).parse(urls)).hasToString(urls);
    }

    @Test
    void aDatagramSettingMentionsTlsOnlyIfAUrlAsksForIt() {
        var setting = ListenUrls.datagramSetting("urls", "redis", 0);
        assertThatThrownBy(() -> setting.parse("redis+udp://127.0.0.1:1")).hasMessageEndingWith("redis://host:port");
        assertThatThrownBy(() -> setting.parse("redis://127.0.0.1")).hasMessageEndingWith("redis://host:port");
    }
}
