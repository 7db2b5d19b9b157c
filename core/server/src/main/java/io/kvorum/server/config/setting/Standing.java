package io.kvorum.server.config.setting;

/** What Kvorum does with a setting that etcd has. */
public sealed interface Standing {
    /** It works. */
    Standing ACTIVE = new Active();

    /** It works. */
    record Active() implements Standing {}

    /**
     * What it asks for holds whatever it says.
     *
     * @param why a half sentence for the reference page
     */
    record Always(String why) implements Standing {}

    /**
     * It is accepted and changes nothing. Who asks for more than its default is told so at the start.
     *
     * @param why a half sentence for the warning and the reference page, with what to do instead if there is anything
     */
    record Ignored(String why) implements Standing {}
}
