package later;

import dev.casty.tests.stored.reader.Check;
import dev.casty.tests.stored.reader.Passes;
import dev.casty.tests.stored.reader.StoredJournal;
import java.util.Map;
import reader.Opened;

/** Reads the stored values with classes that have changed in each way that the guide allows. */
public final class ReadLater {
    private static final String ORDER = """
        rating: OptionalInt[5]
        currency: EUR
        count: 3
        total: 70000
        price: 1999
        ratio: -7.0
        rate: 0.25
        picture: [1 -2 3]
        state: SETTLED
        payment: CreditCard[digits=4, text=4711, bank=Optional.empty]
        deposit: Cash[cents=500.0]
        items: [Item[status=SETTLED, pieces=2, weight=1.5, sku=teapot, discount=0, unit=piece, more=null]]
        stock: {sku-0=0 sku-1=1 sku-10=10 sku-11=11 sku-12=12 sku-13=13 sku-14=14 sku-15=15 sku-16=16 sku-17=17 \
        sku-18=18 sku-19=19 sku-2=2 sku-3=3 sku-4=4 sku-5=5 sku-6=6 sku-7=7 sku-8=8 sku-9=9}
        reserved: sku-9=9
        tags: [urgent gift]
        codes: [a b]
        byStatus: {SETTLED=Item[status=SETTLED, pieces=2, weight=1.5, sku=teapot, discount=0, unit=piece, \
        more=null]}
        """;

    private static final String EDITED_ORDER = """
        rating: OptionalInt[5]
        currency: EUR
        count: 3
        total: 70000
        price: 1999
        ratio: -7.0
        rate: 0.25
        picture: [1 -2 3]
        state: SETTLED
        payment: CreditCard[digits=4, text=4711, bank=Optional.empty]
        deposit: Cash[cents=500.0]
        items: [Item[status=SETTLED, pieces=2, weight=1.5, sku=teapot, discount=0, unit=piece, more=null] \
        Item[status=NEW, pieces=6, weight=0.5, sku=cup, discount=0, unit=piece, more=null]]
        stock: {sku-1=100 sku-10=10 sku-11=11 sku-12=12 sku-13=13 sku-14=14 sku-15=15 sku-16=16 sku-17=17 \
        sku-18=18 sku-19=19 sku-2=2 sku-3=3 sku-4=4 sku-5=5 sku-6=6 sku-7=7 sku-8=8 sku-9=9}
        reserved: sku-9=9
        tags: [urgent gift late]
        codes: [a b]
        byStatus: {SETTLED=Item[status=SETTLED, pieces=2, weight=1.5, sku=teapot, discount=0, unit=piece, \
        more=null]}
        """;

    private static final String SHAPES = """
        point: Place[east=-1, north=1]
        circle: Ring[centre=Place[east=5, north=6], radius=7.5]
        flat: Disc[radius=8.0]
        square: Cube[side=9]
        closed: Cube[side=10]
        group: Group[parts=[Area[corners=[Place[east=-1, north=1], Place[east=2, north=2]], name=null], \
        Group[parts=[], frame=Optional.empty]], frame=Optional[Cube[side=9]]]
        all: [Ring[centre=Place[east=5, north=6], radius=7.5] Disc[radius=8.0] null]
        """;

    private ReadLater() {}

    static void main(String[] args) {
        Passes.run(args, Map.of("read", ReadLater::values));
    }

    private static void values(StoredJournal journal) {
        try (var opened = new Opened(journal)) {
            opened.expect("order", PurchaseRef.spec(), ref -> ref.ask(new Purchase.Read()), ORDER);
            opened.expect("edited-order", PurchaseRef.spec(), ref -> ref.ask(new Purchase.Read()), EDITED_ORDER);
            opened.expect("packed-order", PurchaseRef.spec(), ref -> ref.ask(new Purchase.Read()), "in 3 cartons\n");
            opened.expect("shapes", FormsRef.spec(), ref -> ref.ask(new Forms.Read()), SHAPES);
            GateRef gate = opened.expect("door", GateRef.spec(), ref -> ref.ask(new Gate.Read()), "sealed by eve\n");
            gate.ask(new Gate.Open());
            Check.equal("the behaviour below", "locked with 7219 for [ada, bob]\n", gate.ask(new Gate.Read()));
            gate.ask(new Gate.Open());
            gate.ask(new Gate.Open());
            Check.equal("the base", "open, closed 1 times\n", gate.ask(new Gate.Read()));
        }
    }
}
