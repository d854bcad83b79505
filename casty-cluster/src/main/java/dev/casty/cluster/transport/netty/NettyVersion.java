package dev.casty.cluster.transport.netty;

import io.netty.util.Version;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Checks the version of Netty, which is often selected by a framework's BOM rather than by Casty. */
final class NettyVersion {
    private static final String OLDEST = "4.1.112";

    /** Others, such as {@code netty-tcnative}, have version numbers of their own. */
    private static final List<String> ARTIFACTS =
            List.of("netty-handler", "netty-transport", "netty-buffer", "netty-common");

    private static final Pattern NUMBERS = Pattern.compile("\\d+\\.\\d+\\.\\d+");

    private NettyVersion() {}

    /** Throws if Netty is too old. An unknown version passes, because shading may drop the files that state it. */
    static void requireSupported() {
        var versions = Version.identify(Version.class.getClassLoader());
        for (var artifact : ARTIFACTS) {
            var found = versions.get(artifact);
            if (found != null && isTooOld(found.artifactVersion())) {
                throw new IllegalStateException("A cluster needs Netty " + OLDEST + " or newer, but the class path has "
                        + artifact + " " + found.artifactVersion() + ". Import a newer io.netty:netty-bom before your"
                        + " framework's BOM, or set the property netty.version with Spring Boot's parent POM");
            }
        }
    }

    private static boolean isTooOld(String version) {
        var numbers = NUMBERS.matcher(version);
        return numbers.lookingAt() && Arrays.compare(parse(numbers.group()), parse(OLDEST)) < 0;
    }

    private static int[] parse(String numbers) {
        return Arrays.stream(numbers.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }
}
