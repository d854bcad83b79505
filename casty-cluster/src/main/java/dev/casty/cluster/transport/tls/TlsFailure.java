package dev.casty.cluster.transport.tls;

import dev.casty.cluster.transport.RefusalReason;
import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Classifies TLS exceptions and describes them without quoting data from the peer. */
public final class TlsFailure {
    private static final int MAX_CAUSES = 10;
    /** The start of Netty's message when the peer closes the connection during the handshake. */
    private static final String PEER_CLOSED = "Connection closed while";

    private TlsFailure() {}

    /** Returns whether TLS failed, as opposed to the underlying connection. */
    public static boolean isTlsFailure(Throwable failure) {
        return causes(failure).anyMatch(SSLException.class::isInstance)
                && causes(failure)
                        .noneMatch(cause -> String.valueOf(cause.getMessage()).startsWith(PEER_CLOSED));
    }

    public static RefusalReason reason(Throwable failure) {
        return causes(failure).anyMatch(NotSslRecordException.class::isInstance)
                ? RefusalReason.TLS_NOT_SPOKEN
                : RefusalReason.UNTRUSTED;
    }

    /** Returns the most specific known cause, or an empty string. */
    public static String describe(Throwable failure) {
        return causes(failure)
                .map(TlsFailure::describeCause)
                .filter(description -> !description.isEmpty())
                .reduce((general, particular) -> particular)
                .orElse("");
    }

    private static String describeCause(Throwable cause) {
        var message = String.valueOf(cause.getMessage());
        return switch (cause) {
            case PinnedTrustManager.UnknownPeerException _ -> message;
            case CertificateExpiredException _ -> "the certificate has expired";
            case CertificateNotYetValidException _ -> "the certificate is not valid yet";
            case CertPathBuilderException _ -> "the certificate was not issued by the cluster's CA";
            case CertPathValidatorException _ -> "the certificate was not issued by the cluster's CA";
            case SSLException _ when message.contains("Received fatal alert") -> "the peer rejected the handshake";
            case SSLException _
            when message.contains("Empty client certificate chain") -> "the peer sent no certificate";
            case SSLException _ when message.contains("protocol version") -> "the peer uses another TLS version";
            default -> "";
        };
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(MAX_CAUSES);
    }
}
