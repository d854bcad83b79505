package dev.casty.dashboard;

import dev.casty.dashboard.web.HttpCall;
import java.net.URI;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request that an application's server passes to {@link DashboardPages#respond}. Immutable.
 *
 * @since 0.1.0
 */
public final class DashboardRequest {
    /** The size of the largest accepted body. A server needs to read at most one byte more than this. */
    public static final int MAX_BODY_BYTES = HttpCall.MAX_BODY_BYTES;

    private final HttpCall call;

    private DashboardRequest(HttpCall call) {
        this.call = call;
    }

    /**
     * Creates an anonymous request without a body.
     *
     * @param address the path and query, as for {@link DashboardPages#get}
     * @param headers returns the first value of a header by its case-insensitive name, or null. It must cover all
     *     headers, because the protection against cross-site requests depends on them
     */
    public static DashboardRequest of(String method, URI address, Function<String, @Nullable String> headers) {
        return new DashboardRequest(new HttpCall(
                Objects.requireNonNull(method, "method"),
                Objects.requireNonNull(address, "address"),
                Objects.requireNonNull(headers, "headers"),
                "",
                new byte[0]));
    }

    /** Returns a copy with the name of the user whom the application has authenticated; empty for none. */
    public DashboardRequest withUser(String name) {
        return new DashboardRequest(new HttpCall(
                call.method(), call.address(), call.headers(), Objects.requireNonNull(name, "name"), call.body()));
    }

    /** Returns a copy with this body. */
    public DashboardRequest withBody(byte[] body) {
        return new DashboardRequest(
                new HttpCall(call.method(), call.address(), call.headers(), call.user(), body.clone()));
    }

    HttpCall call() {
        return call;
    }
}
