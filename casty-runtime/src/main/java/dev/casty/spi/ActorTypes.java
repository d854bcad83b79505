package dev.casty.spi;

/**
 * The {@link java.util.ServiceLoader} service under which a named module provides its generated {@link ModuleAccess}
 * classes, so that the runtime can spawn its actors from their stable names.
 *
 * @since 0.1.0
 */
public interface ActorTypes {}
