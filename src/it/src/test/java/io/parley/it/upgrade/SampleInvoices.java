package io.parley.it.upgrade;

import static io.parley.it.upgrade.Calls.get;
import static io.parley.it.upgrade.Calls.items;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The part of {@link SampleData} that has formulas, loads, corrections and a changed definition. In
 * the view {@code bill}, January has a statement, a supplement with credits, and a load and a
 * correction that are not billed yet. From February on, prices are doubled.
 */
@NullMarked
record SampleInvoices(NodeClient node) {
  private static final String STREAM = "/streams/invoices";
  private static final String JANUARY = "/views/bill/periods/2020-01";
  private static final String FEBRUARY = "/views/bill/periods/2020-02";
  private static final String BY_COLUMN = "'idField':'id'";
  private static final String BY_HASH = "'rowIds':true";
  private static final String EXTRA = "6,zeta,2020-01-08,spoon,1,7.00\n";
  private static final String ROWS =
      """
      1,acme,2020-01-05,Grüner Tee,2,2.50
      2,acme,2020-01-06,cake,1,91.00
      3,zeta,2020-01-07,blue mug,3,4.00
      4,acme,2020-01-07,filtered out,-1,50.00
      5,acme,2020-02-03,Grüner Tee,4,2.50
      """;

  static final List<String> PATHS =
      List.of(
          STREAM + "/corrections",
          STREAM + "/loads",
          "/log/feed?stream=invoices&corrections=true",
          "/views/bill/totals?window=month&by=key,item",
          "/views/bill/totals?q=gruner",
          "/views/bill/entries",
          "/views/bill/entries?q=tee",
          "/views/bill/periods",
          JANUARY + "/statements/1?by=key,item",
          JANUARY + "/statements/2?by=key,item",
          JANUARY + "/unbilled",
          FEBRUARY + "/unbilled");

  void write() {
    send(node, "PUT", "/views/bill", definition("qty * price")).expect(201);
    load("first.csv", BY_COLUMN, ROWS);
    assertBills(JANUARY, 1, "108.00");
    correct("'id':'2','json':{'day':'2020-01-06','item':'cake','qty':1,'price':'19.00'}");
    correct("'op':'void','id':'3'");
    assertBills(JANUARY, 2, "-84.00");
    send(node, "PUT", "/views/bill?from=2020-02", definition("qty * price * 2")).expect(200);
    load("extra.csv", BY_HASH, EXTRA);
    load("wrong.csv", BY_COLUMN, "7,acme,2020-01-09,urn,1,1000.00\n");
    undo("wrong.csv");
    correct("'id':'1','json':{'day':'2020-01-05','item':'Grüner Tee','qty':3,'price':'2.50'}");
  }

  /**
   * Today's node knows the released loads, owes the released credit, and uses each period's price.
   */
  void assertBillingContinues() {
    assertEquals(1, load("overlapping.csv", BY_HASH, EXTRA).getInt("known"));
    undo("extra.csv");
    load(
        "late.csv",
        BY_COLUMN + ",'missing':'keep'",
        "8,acme,2020-01-20,pot,1,100.00\n9,acme,2020-02-20,pot,1,100.00\n");
    // This takes back the 19.00 of the released replacement. The released correction adds 2.50.
    correct("'op':'void','id':'2'");
    assertBills(JANUARY, 3, "83.50");
    assertBills(FEBRUARY, 1, "220.00");
  }

  private static String definition(String amount) {
    return """
        {'streams':['invoices'],'time':'/day','period':'month','filter':'qty > 0',
         'computed':{'amount':'%s'},'fields':{'item':'/item'},'text':['/item'],
         'values':{'total':{'sum':'amount','unit':'EUR','decimals':2},'mean':{'avg':'amount'}}}
        """
        .formatted(amount);
  }

  private JsonObject load(String file, String ids, String rows) {
    String options = "{'keyField':'customer'," + ids + "}";
    return Calls.load(node, STREAM, file, options, "id,customer,day,item,qty,price\n" + rows)
        .expect(200)
        .json();
  }

  private void undo(String file) {
    JsonObject load =
        items(get(node, STREAM + "/loads")).stream()
            .filter(item -> item.getString("file").equals(file))
            .findFirst()
            .orElseThrow();
    send(node, "POST", STREAM + "/loads/undo", "{'load':" + load.get("load") + "}").expect(200);
  }

  private void correct(String members) {
    send(node, "POST", STREAM + "/corrections", "{'reason':'A typo'," + members + "}").expect(201);
  }

  private void assertBills(String period, int number, String total) {
    JsonObject statement = Periods.close(node, period, number);
    assertEquals(total, statement.getJsonObject("values").getString("total"), statement::toString);
  }
}
