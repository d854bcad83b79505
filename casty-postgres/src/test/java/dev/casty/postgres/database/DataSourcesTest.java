package dev.casty.postgres.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.Driver;
import org.postgresql.ds.PGSimpleDataSource;

class DataSourcesTest {
    private static final String FILE = "org.postgresql.pgpassfile";

    @Test
    void aPasswordMayBeInTheFileOfPasswords(@TempDir Path directory) throws IOException {
        var file = Files.writeString(directory.resolve("pgpass"), "db.example.com:5432:shop:casty:secret\n");
        System.setProperty(FILE, file.toString());
        try {
            var source = DataSources.of("jdbc:postgresql://db.example.com/shop?user=casty");
            assertThat(passwordAtLogin(source)).isEqualTo("secret");

            Files.writeString(file, "db.example.com:5432:shop:casty:rotated\n");

            assertThat(passwordAtLogin(source)).isEqualTo("rotated");
        } finally {
            System.clearProperty(FILE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"//db:5432", "//db/shop/carts", "/", "/shop"})
    void thePasswordOfAMalformedUrlIsNotLogged(String server) {
        var log = new ByteArrayOutputStream();
        var handler = new StreamHandler(log, new SimpleFormatter());
        var driver = Logger.getLogger("org.postgresql");
        driver.addHandler(handler);
        try {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> DataSources.of("jdbc:postgresql:" + server + "?password=secret"))
                    .withMessageNotContaining("secret");
        } finally {
            driver.removeHandler(handler);
            handler.flush();
        }

        assertThat(log.toString(StandardCharsets.UTF_8)).doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "shop", "//", "///", "//db/", "//a:1,[::1]:2/shop"})
    void everyUrlFormOfTheDriverIsAccepted(String server) {
        assertThat(DataSources.of("jdbc:postgresql:" + server + "?password=a/b").getPassword())
                .isEqualTo("a/b");
    }

    private static String passwordAtLogin(PGSimpleDataSource source) {
        var given = new Properties();
        given.setProperty("user", source.getUser());
        return source.getPassword() != null
                ? source.getPassword()
                : Driver.parseURL(source.getUrl(), given).getProperty("password");
    }

    @Test
    void theParametersOfAPluginReachTheDriver() {
        var source = DataSources.of("jdbc:postgresql:///shop?socketFactory=Tunnel&cloudSqlInstance=a%3Ab");

        assertThat(Driver.parseURL(source.getUrl(), null)).containsEntry("cloudSqlInstance", "a:b");
    }

    @Test
    void theUrlOverridesEachDefault() {
        var source = DataSources.of(
                "jdbc:postgresql://a,b/shop?tcpKeepAlive=false&socketTimeout=0&password=ApplicationName");

        assertThat(source.getTcpKeepAlive()).isFalse();
        assertThat(source.getSocketTimeout()).isZero();
        assertThat(source.getApplicationName()).isEqualTo("casty");
    }
}
