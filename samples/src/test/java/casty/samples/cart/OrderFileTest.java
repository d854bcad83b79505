package casty.samples.cart;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import casty.samples.cart.Order.Add;
import casty.samples.cart.csv.UnreadableException;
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

/** Tests reading the same orders in the formats that shops and spreadsheets export. */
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
                form("empty rows", ORDERS.replace("\n", "\n,,,,,\n")),
                form("a title and a date above the header", "Orders of the day,,,,,\n24 December,,,,,\n\n" + ORDERS),
                form("other letters in the header", ORDERS.replace("order,customer", "ORDER, Customer ")),
                form("every cell in quotation marks", """
                    "order","customer","action","article","quantity","price"
                    "1","Zoë","add","teapot","2","1234.50"
                    "2","Zoë","add","cosy, large","1","12.80"
                    "3","Hugo","add","spoon","12","1.99"
                    """),
                form("spaces around the cells", """
                    order , customer, action, article, quantity, price
                    1 , Zoë , add , teapot , 2 , 1234.50
                    2 , Zoë , add , "cosy, large" , 1 , 12.80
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
                    """),
                form("semicolons and decimal commas", """
                    order;customer;action;article;quantity;price
                    1;Zoë;add;teapot;2;1234,50
                    2;Zoë;add;cosy, large;1;12,8
                    3;Hugo;add;spoon;12;1,99
                    """),
                form("a line that names the separator", """
                    sep=;
                    order;customer;action;article;quantity;price
                    1;Zoë;add;teapot;2;1.234,50
                    2;Zoë;add;cosy, large;1;12,80
                    3;Hugo;add;spoon;12;1,99
                    """),
                form("thousands separators", ORDERS.replace("1234.50", "\"1,234.50\"")),
                form("thousands separated by a space", ORDERS.replace("1234.50", "\"1\u202f234,50\"")),
                form("thousands separated by an apostrophe", ORDERS.replace("1234.50", "1'234.50")),
                form("whole numbers with decimals", ORDERS.replace(",12,", ",12.0,")),
                form(
                        "tabs",
                        ORDERS.replace("\"cosy, large\"", "cosy; large")
                                .replace(',', '\t')
                                .replace(';', ',')),
                Arguments.of("UTF-8 with a byte order mark", ("\uFEFF" + ORDERS).getBytes(UTF_8)),
                Arguments.of("UTF-16", ORDERS.getBytes(UTF_16)),
                Arguments.of("UTF-16, little end first", ("\uFEFF" + ORDERS).getBytes(UTF_16LE)),
                Arguments.of("UTF-16 without a byte order mark", ORDERS.getBytes(UTF_16LE)),
                Arguments.of("Windows-1252", ORDERS.getBytes(Charset.forName("windows-1252"))));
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
                Arguments.of("2,ada,add,tea,1", "there is no price; write one"),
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
                Arguments.of(
                        "2,ada,add,tea,1,2,50",
                        "there are 7 cells under a header of 6; put quotation marks around a value that has the"
                                + " separator in it"),
                Arguments.of(
                        "2,ada,add,\"7\" plate\",1,2.50",
                        "a quotation mark has no partner; write it twice if it belongs to the text"),
                Arguments.of(
                        "2,ada,add,\"plate,1,2.50",
                        "a quotation mark has no partner; write it twice if it belongs to the text"));
    }

    @ParameterizedTest
    @MethodSource("invalidRows")
    void anInvalidRowIsReportedAndOtherRowsAreStillRead(String row, String reason) throws Exception {
        var file = read(HEADER, "1,ada,add,tea,1,2.50", row, "3,ada,remove,tea");

        assertThat(file.leftOut()).containsExactly("orders.csv:3: " + reason);
        assertThat(file.entries()).extracting(entry -> entry.order().number()).containsExactly("1", "3");
    }

    @Test
    void anAmbiguousPriceIsRejected() throws Exception {
        var file = read("order;customer;action;article;quantity;price", "1;ada;add;tea;1;2", "2;ada;add;tea;1;1.250");

        assertThat(file.leftOut())
                .containsExactly("orders.csv:3: the price is '1.250'; write 1250.00 or 1.25, whichever is meant");
    }

    @Test
    void otherPricesInTheFileResolveAnAmbiguousPrice() throws Exception {
        var file =
                read("order;customer;action;article;quantity;price", "1;ada;add;tea;1;2,50", "2;ada;add;tea;1;1.250");

        assertThat(totals(file)).isEqualTo(Map.of("ada", new BigDecimal("1252.50")));
    }

    @Test
    void spreadsheetFormattingDoesNotChangeAnOrderNumber() throws Exception {
        for (var number : List.of("1001", "1001.0", "\"1,001\"", "01001")) {
            assertThat(read(HEADER, number + ",ada,add,tea,1,2.50").entries())
                    .extracting(entry -> entry.order().number())
                    .containsExactly("1001");
        }
    }

    static Stream<Arguments> filesWithoutOrders() {
        var columns =
                "orders.csv has no line that names its columns: order, customer, action, article, quantity, price";
        return Stream.of(
                Arguments.of("", columns),
                Arguments.of("order,customer,action,article,quantity\n", columns + "; line 1 lacks price"),
                Arguments.of(
                        HEADER + ",Price\n1,ada,add,tea,1,2.50,2.00",
                        "orders.csv:1: there are two columns 'price'; rename the one that does not count"),
                Arguments.of("PK\u0003\u0004...", "orders.csv is a workbook; save it as CSV"),
                Arguments.of(
                        HEADER + "\n1,ada,add,tea,1,much\n2,ada,add,tea,1,more\n",
                        "None of 2 rows can be read. The first: orders.csv:2: the price is 'much'; write an amount"
                                + " such as 12.50"));
    }

    @ParameterizedTest
    @MethodSource("filesWithoutOrders")
    void aFileThatCannotBeReadIsAnError(String text, String message) {
        assertThatThrownBy(() -> read(text))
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
