package io.coordination.jdbc.internal.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class R2dbcUrlTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            driver=postgres port=5433 maxSize=3              | jdbc:postgresql://db:5433/shop {}
            driver=postgresql host=::1 currentSchema=books   | jdbc:postgresql://[::1]/shop {currentSchema=books}
            driver=postgresql ssl=true sslMode=REQUIRE       | jdbc:postgresql://db/shop {sslmode=require}
            driver=postgresql sslmode=verify_ca              | jdbc:postgresql://db/shop {sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory, sslmode=verify-ca}
            driver=mariadb ssl=true serverSslCert=ca.pem     | jdbc:mariadb://db/shop {serverSslCert=ca.pem, sslMode=verify-full}
            driver=mariadb sslMode=TRUST                     | jdbc:mariadb://db/shop {sslMode=trust}
            driver=mysql ssl=true                            | jdbc:mysql://db/shop {sslMode=VERIFY_IDENTITY}
            driver=mysql sslMode=required serverZoneId=UTC   | jdbc:mysql://db/shop {sslMode=REQUIRED}
            """)
    void optionsAreTranslated(String options, String expected) {
        JdbcAddress address = R2dbcUrl.translate(parse(options));

        assertThat(address.url() + " " + new TreeMap<>(address.properties())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            driver=postgresql sslMode=tunnel                 | cannot be translated: sslMode.
            driver=postgresql sslCert=a.pem sslKey=a.key     | cannot be translated: sslCert, sslKey.
            driver=postgresql ssl=true sslRootCert=in-a-jar  | cannot be translated: sslRootCert.
            driver=postgresql protocol=failover              | cannot be translated: protocol.
            driver=mysql sslCa=ca.pem                        | cannot be translated: sslCa.
            driver=mariadb schema=books                      | cannot be translated: schema.
            driver=oracle                                    | "oracle" is unknown
            """)
    void unsupportedOptionsAreRejected(String options, String reason) {
        assertThatThrownBy(() -> R2dbcUrl.translate(parse(options)))
                .hasMessageContainingAll(reason, "Set spring.datasource.url");
    }

    @Test
    void passwordSupplierIsRejected() {
        Map<String, Object> options = parse("driver=postgresql");
        options.put("password", (Supplier<String>) () -> "secret");

        assertThatThrownBy(() -> R2dbcUrl.translate(options)).hasMessageContaining("cannot be translated: password.");
    }

    private static Map<String, Object> parse(String text) {
        Map<String, Object> options = new HashMap<>(Map.of("host", "db", "database", "shop"));
        for (String option : text.split(" ")) {
            options.put(option.split("=")[0], option.split("=")[1]);
        }
        return options;
    }
}
