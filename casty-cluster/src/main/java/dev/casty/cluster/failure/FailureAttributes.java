package dev.casty.cluster.failure;

import dev.casty.cluster.FailureDescriber;
import dev.casty.cluster.RemoteFailure;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.ExceptionCodec;
import dev.casty.spi.ExceptionType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects and serializes the attributes of a {@link RemoteFailure}. Thread-safe. */
record FailureAttributes(List<FailureDescriber> describers) {
    /** The wire type of a failure with attributes. A node that doesn't know the name reads the failure without them. */
    static final ExceptionType<RemoteFailure> TYPE =
            new ExceptionType<>(RemoteFailure.class, "dev.casty.cluster.RemoteFailure+attributes", new Codec());

    private static final Logger LOG = LoggerFactory.getLogger(FailureAttributes.class);
    private static final int MAX_ATTRIBUTES = 32;
    private static final int MAX_CHARS = 2000;

    static List<FailureDescriber> installedDescribers() {
        return ServiceLoader.load(FailureDescriber.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    static boolean arePresentIn(Throwable exception) {
        return exception instanceof RemoteFailure failure
                && !failure.attributes().isEmpty();
    }

    Map<String, String> of(Throwable exception) {
        if (exception instanceof RemoteFailure failure) {
            return failure.attributes();
        }
        var attributes = new HashMap<String, String>();
        for (var describer : describers) {
            try {
                describer.describe(exception).forEach((key, value) -> {
                    if (attributes.size() < MAX_ATTRIBUTES) {
                        attributes.putIfAbsent(truncated(key), truncated(value));
                    }
                });
            } catch (RuntimeException e) {
                LOG.warn(
                        "{} failed to describe a {}; the caller gets the failure without its attributes."
                                + " Fix the describer",
                        describer.getClass().getName(),
                        exception.getClass().getName(),
                        e);
            }
        }
        return attributes;
    }

    private static String truncated(String text) {
        return text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS);
    }

    private static final class Codec implements ExceptionCodec<RemoteFailure> {
        private static final int PARTS = 3;

        @Override
        public void write(Packer out, RemoteFailure failure) {
            out.packArrayHeader(PARTS);
            out.packString(failure.className());
            out.packString(String.valueOf(failure.getMessage()));
            out.packMapHeader(failure.attributes().size());
            new TreeMap<>(failure.attributes()).forEach((key, value) -> {
                out.packString(key);
                out.packString(value);
            });
        }

        @Override
        public RemoteFailure read(Unpacker in, @Nullable Throwable cause) {
            if (in.unpackArrayHeader() != PARTS) {
                throw in.failure("expected a class name, a message and attributes");
            }
            var className = in.unpackString();
            var text = in.unpackString();
            var attributes = new HashMap<String, String>();
            for (int left = in.unpackMapHeader(); left > 0; left--) {
                attributes.put(in.unpackString(), in.unpackString());
            }
            return new RemoteFailure(className, text, attributes);
        }
    }
}
