package dev.casty.cluster.transport.tls;

import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Checks whether a certificate is valid for a host, using only its subject alternative names (RFC 9525). */
final class HostnameMatcher {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private HostnameMatcher() {}

    static boolean matches(X509Certificate certificate, String host) {
        byte[] ip = NetUtil.createByteArrayFromIpAddressString(host);
        return names(certificate).stream().anyMatch(name -> {
            var value = String.valueOf(name.get(1));
            return switch (name.getFirst()) {
                case Integer type when type == DNS_NAME -> ip == null && covers(value, host);
                case Integer type
                when type == IP_ADDRESS ->
                    ip != null && Arrays.equals(ip, NetUtil.createByteArrayFromIpAddressString(value));
                default -> false;
            };
        });
    }

    private static Collection<List<?>> names(X509Certificate certificate) {
        try {
            var names = certificate.getSubjectAlternativeNames();
            return names == null ? List.of() : names;
        } catch (CertificateParsingException _) {
            return List.of();
        }
    }

    /** A wildcard matches exactly the first label, and only in a name with at least three labels. */
    private static boolean covers(String pattern, String host) {
        var wanted = lower(host);
        var offered = lower(pattern);
        if (!offered.startsWith("*.")) {
            return offered.equals(wanted);
        }
        var parent = offered.substring(1);
        int dot = wanted.indexOf('.');
        return dot > 0 && parent.indexOf('.', 1) > 0 && wanted.substring(dot).equals(parent);
    }

    private static String lower(String name) {
        var plain = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        return plain.toLowerCase(Locale.ROOT);
    }
}
