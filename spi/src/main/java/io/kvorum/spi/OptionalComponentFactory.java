package io.kvorum.spi;

import io.kvorum.spi.config.ConfigKey;
import java.util.function.Predicate;

/**
 * Creates a component that a member can run without: an interceptor, an authenticator, an exporter or a service. Such components are selected
 * by a list of names, for example {@code --interceptors=audit,rate-limit}.
 *
 * <p>A consensus factory may implement this interface too. If it enables itself, it replaces the default consensus plug-in, as
 * the {@code standby} plug-in does.
 *
 * @param <C> the component
 * @param <X> what the server provides to it
 */
public interface OptionalComponentFactory<C, X> extends ComponentFactory<C, X> {
    /**
     * Whether the component runs even if the list does not name it, as the audit log does when {@code --audit-log} is set. It then
     * comes before the components in the list.
     *
     * @param isSet tests whether one of the {@link #configKeys()} was given a value other than its default
     */
    default boolean enablesItself(Predicate<ConfigKey<?>> isSet) {
        return false;
    }

    /** Orders the components that enable themselves: a higher priority comes first, and equal priorities are ordered by name. */
    default int priority() {
        return 0;
    }
}
