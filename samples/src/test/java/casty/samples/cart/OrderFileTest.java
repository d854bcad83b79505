package casty.samples.cart;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import casty.samples.cart.Order.Add;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An ordinary UTF-8 file is read, and any other is refused with its line and cause. */
class OrderFileTest {
    private static final String HEADER = "order,customer,action,article,quantity,price";
    private static final String ORDERS = """
        order,customer,action,article,quantity,price
        1,Zoë,add,teapot,2,1234.50
        2,Zoë,add,"cosy, large",1,12.80
        3,Hugo,add,spoon,12,1.99
        """;

    @TempDir
    Path folder;

    static Stream<Arguments> formsOfTheSameFile() {
        return Stream.of(
                form("as the shop exports it", ORDERS),
                form("CR LF", ORDERS.replace("\n", "\r\n")),
                form("CR", ORDERS.replace("\n", "\r")),
                form("no newline at the end", ORDERS.stripTrailing()),
                form("empty lines", ORDERS.replace("\n", "\n\n")),
                form("a byte order mark", "\uFEFF" + ORDERS),
                form("a price without its last zero", ORDERS.replace("12.80", "12.8")),
                form("every cell in quotation marks", """
                    "order","customer","action","article","quantity","price"
                    "1","Zoë","add","teapot","2","1234.50"
                    "2","Zoë","add","cosy, large","1","12.80"
                    "3","Hugo","add","spoon","12","1.99"
                    """),
                form("spaces around the cells", """
                    order , customer, action, article, quantity, price
                    1 , Zoë , add , teapot , 2 , 1234.50
                    2 , Zoë , add ,"cosy, large", 1 , 12.80
                    3 , Hugo , add , spoon , 12 , 1.99
                    """),
                form("other columns, in another order", """
                    price,quantity,paid,article,action,customer,order
                    1234.50,2,yes,teapot,add,Zoë,1
                    12.80,1,no,"cosy, large",add,Zoë,2
                    1.99,12,,spoon,add,Hugo,3
                    """),
                form("line breaks in cells", """
                    order,customer,action,article,quantity,price,"paid
                    (yes or no)"
                    1,Zoë,add,teapot,2,1234.50,yes
                    2,Zoë,add,"cosy,

                    large",1,12.80,no
                    3,Hugo,add,spoon,12,1.99,no
                    """));
    }

    private static Arguments form(String name, String text) {
        return Arguments.of(name, text.getBytes(UTF_8));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("formsOfTheSameFile")
    void everyFormOfAFileHasTheSameTotals(String name, byte[] bytes) throws Exception {
        var file = OrderFile.read(Files.write(folder.resolve("orders.csv"), bytes));

        assertThat(file.leftOut()).isEmpty();
        assertThat(totals(file)).isEqualTo(Map.of("Zoë", new BigDecimal("2481.80"), "Hugo", new BigDecimal("23.88")));
    }

    private static Map<String, BigDecimal> totals(OrderFile file) {
        var totals = new TreeMap<String, BigDecimal>();
        for (var entry : file.entries()) {
            var add = (Add) entry.order();
            totals.merge(entry.customer(), add.price().multiply(BigDecimal.valueOf(add.quantity())), BigDecimal::add);
        }
        return totals;
    }

    static Stream<Arguments> invalidRows() {
        return Stream.of(
                Arguments.of("2,ada,add,tea,1,", "there is no price; write one"),
                Arguments.of("2,ada,add,tea,1,much", "the price is 'much'; write an amount such as 12.50"),
                Arguments.of("2,ada,add,tea,1,-2.50", "the price is '-2.50'; write an amount such as 12.50"),
                Arguments.of("2,ada,add,tea,1,2.505", "the price is '2.505'; write an amount such as 12.50"),
                Arguments.of("2,ada,add,tea,1,$2.50", "the price is '$2.50'; write an amount such as 12.50"),
                Arguments.of("2,ada,add,tea,0,2.50", "the quantity is '0'; write a whole number above zero"),
                Arguments.of("2,ada,add,tea,1.5,2.50", "the quantity is '1.5'; write a whole number above zero"),
                Arguments.of("2,ada,buy,tea,1,2.50", "the action is 'buy'; write add, remove or voucher"),
                Arguments.of("2,,add,tea,1,2.50", "there is no customer; write one"),
                Arguments.of("total,,,,,5.00", "there is no customer; write one"),
                Arguments.of(
                        "1,eve,add,tea,1,2.50", "the order is '1'; orders.csv:2 has that number, too; write another"),
                Arguments.of("2,ada,add,tea,1.000,2.50", "the quantity is '1.000'; write a whole number above zero"),
                Arguments.of("2.0,ada,add,tea,1,2.50", "the order is '2.0'; write only letters, digits and hyphens"));
    }

    @ParameterizedTest
    @MethodSource("invalidRows")
    void anInvalidRowIsReportedAndOtherRowsAreStillRead(String row, String reason) throws Exception {
        var file = read(HEADER, "1,ada,add,tea,1,2.50", row, "3,ada,remove,tea,,");

        assertThat(file.leftOut()).containsExactly("orders.csv:3: " + reason);
        assertThat(file.entries()).extracting(entry -> entry.order().number()).containsExactly("1", "3");
    }

    static Stream<Arguments> refusedFiles() {
        var notUtf8 = ": this line is not UTF-8; save the file as CSV in UTF-8";
        var header = "orders.csv:1: the first line must name the columns " + HEADER
                + " once each, separated by commas, but is ";
        var semicolons = HEADER.replace(',', ';');
        return Stream.of(
                Arguments.of("UTF-16", ORDERS.getBytes(UTF_16), "orders.csv:1" + notUtf8),
                Arguments.of("UTF-16 without a byte order mark", ORDERS.getBytes(UTF_16LE), "orders.csv:1" + notUtf8),
                Arguments.of(
                        "Windows-1252", ORDERS.getBytes(Charset.forName("windows-1252")), "orders.csv:2" + notUtf8),
                refused("semicolons", semicolons + "\n1;ada;add;tea;1;2,50", header + "'" + semicolons + "'"),
                refused("no header", "1,ada,add,tea,1,2.50", header + "'1,ada,add,tea,1,2.50'"),
                refused("a title", "Orders of the day\n" + ORDERS, header + "'Orders of the day'"),
                refused("a missing column", "order,customer", header + "'order,customer'"),
                refused(
                        "a repeated column",
                        HEADER + ",price\n1,ada,add,tea,1,2.50,2.00",
                        header + "'" + HEADER + ",price'"),
                refused("nothing", "", "orders.csv:1: the file is empty"),
                refused(
                        "a quoted decimal comma",
                        ORDERS.replace("12.80", "\"12,80\""),
                        "orders.csv:3: the price is '12,80'; save the file with decimal points, and without thousands"
                                + " separators"),
                refused(
                        "too many fields",
                        ORDERS.replace("12.80", "12,80"),
                        "orders.csv: Record 3 has 7 fields, but first record had 6 fields"),
                refused(
                        "too few fields",
                        ORDERS.replace(",12.80", ""),
                        "orders.csv: Record 3 has 5 fields, but first record had 6 fields"),
                refused(
                        "an unclosed quote",
                        ORDERS.replace("1.99", "\"1.99"),
                        "orders.csv: Unclosed quoted field at end of input (record starting at line 4)"),
                refused(
                        "a stray quote",
                        ORDERS.replace("cosy,", "7\" cosy,"),
                        "orders.csv: Unexpected character after closing quote: ' ' (0x20) (record starting at line 3)"),
                refused(
                        "only invalid rows",
                        HEADER + "\n1,ada,add,tea,1,much\n2,ada,add,tea,1,more\n",
                        "None of 2 rows can be read. The first: orders.csv:2: the price is 'much'; write an amount"
                                + " such as 12.50"));
    }

    private static Arguments refused(String name, String text, String message) {
        return Arguments.of(name, text.getBytes(UTF_8), message);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refusedFiles")
    void anyOtherFileIsRefusedWithItsLineAndCause(String name, byte[] bytes, String message) throws IOException {
        var file = Files.write(folder.resolve("orders.csv"), bytes);

        assertThatThrownBy(() -> OrderFile.read(file))
                .isInstanceOf(UnreadableException.class)
                .hasMessage(message);
    }

    @Test
    void aFileWithoutOrdersIsValid() throws Exception {
        assertThat(read(HEADER)).isEqualTo(new OrderFile(List.of(), List.of()));
    }

    private OrderFile read(String... lines) throws IOException, UnreadableException {
        return OrderFile.read(Files.write(folder.resolve("orders.csv"), List.of(lines)));
    }
}
