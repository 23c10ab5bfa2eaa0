package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The erasure of a customer is complete or refused, however the rows were loaded. */
@NullMarked
class EraseCustomerTest extends CommandFixture {
  private static final String ORDERS =
      """
      Order,Date,Customer,Email,Quantity,Total,Note,Status
      1001,2020-10-01 09:46,Ann Lee,ann@example.org,1,8.00,,Paid
      1002,2020-11-02 09:04,Bob Ray,bob@example.org,1,35.00,slow payer,Paid
      1003,2020-11-05 13:51,Ann Lee,ann@example.org,4,516.00,,Paid
      1004,2020-11-09 09:49,Ann Lee,ann@example.org,3,24.00,,Cancelled
      1005,2020-11-12 16:20,Bob Ray,bob@example.org,2,16.00,,Paid
      """;

  private void load(String csv, Object... options) throws IOException {
    String file = Files.writeString(folder.resolve("orders.csv"), csv).toString();
    parley("append orders " + file, options).expect(0);
  }

  private void define(String members) {
    String view =
        "{'streams':['orders'],'time':'/Date','period':'month','values':{'total':{'sum':'/Total'}},"
            + "'filter':'Status <> `Cancelled`',%s}".formatted(members);
    piped(view.replace('\'', '"').replace('`', '\''), "views define sales").expect(0);
  }

  private void closeAll() {
    List.of("2020-10", "2020-11").forEach(month -> parley("close sales " + month).expect(0));
  }

  private Run erase(String name, String options) {
    return parley(("erase --reason asked " + options).strip(), "--key", name);
  }

  /** All payloads, also those of statements. */
  private String everything() {
    return payloads() + parley("tail _statements.* --raw --from-beginning").expect(0).out();
  }

  private void assertOnlyAnnIsGone() {
    String left = everything();
    assertFalse(left.contains("Ann Lee") || left.contains("ann@"), left);
    assertTrue(left.contains("1002") && left.contains("1005"), left);
  }

  private void assertRefused(String options, String... words) {
    String before = everything();
    erase("Ann Lee", options).expect(6, words);
    assertEquals(before, everything());
  }

  @Test
  void rowsWithoutAKeyOrAViewGoOnceThatIsConfirmed() throws IOException {
    load(ORDERS);
    assertRefused("", "3 entries of stream orders with the name in the column Customer", "--yes");
    erase("Ann Lee", "--yes").expect(0, "Erased 3 entries");
    assertOnlyAnnIsGone();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCustomersOwnRowsNeedNoConfirmation(boolean columnIsSetLater) throws IOException {
    if (columnIsSetLater) {
      load(ORDERS);
      parley("append orders --remember --key-field Customer").expect(0);
    } else {
      load(ORDERS, "--key-field", "Customer");
    }
    assertEquals("", erase("Ann Lee", "").expect(0, "Erased 3 entries").err());
    assertOnlyAnnIsGone();
  }

  @Test
  void rowsWhoseKeyIsTheOrderAreFoundToo() throws IOException {
    load(ORDERS, "--key-field", "Order");
    assertRefused("", "3 entries");
    erase("Ann Lee", "--yes").expect(0);
    assertOnlyAnnIsGone();
  }

  @Test
  void unbilledSalesAndLinesAskAndACancelledOrderGoesToo() throws IOException {
    load(ORDERS);
    define("'key':'/Customer'");
    assertRefused("", "1 entry from period 2020-10", "1 entry from period 2020-11");
    closeAll();
    assertRefused("", "2 statement lines of view sales");
    erase("Ann Lee", "--mentions").expect(0, "Erased 5 entries");
    assertOnlyAnnIsGone();
    parley("totals sales").expect(0, "51.00");
  }

  @Test
  void aNameThatAViewComputesIsFoundInASkippedRow() throws IOException {
    load(ORDERS.replace("Customer", "First,Last").replace("Ann ", "Ann,").replace("Bob ", "Bob,"));
    define("'computed':{'who':'First || ` ` || Last'},'key':'who'");
    erase("Ann Lee", "--yes").expect(0, "Erased 3 entries");
    assertOnlyAnnIsGone();
  }

  @Test
  void theLinesOfADeletedViewGoToo() throws IOException {
    load(ORDERS);
    define("'key':'/Email','fields':{'name':'/Customer'}");
    closeAll();
    parley("views delete sales --yes").expect(0);
    erase("Ann Lee", "--yes").expect(0);
    assertOnlyAnnIsGone();
  }

  @Test
  void theNameInAnotherCustomersLineAsksOrIsKeptOnRequest() throws IOException {
    load(ORDERS + "1006,2020-11-13 10:00,Cy,cy@example.org,1,5.00,Ann Lee,Paid\n");
    define("'key':'/Customer','fields':{'note':'/Note'}");
    closeAll();
    assertRefused("--mentions", "1 statement line of view sales with the name in the field note");
    erase("Ann Lee", "--keep-mentions").expect(0, "Erased 3 entries", "this leaves 1 entry");
    assertTrue(payloads().contains("1006"));
    erase("Ann Lee", "--yes").expect(0);
    assertOnlyAnnIsGone();
  }

  @Test
  void oneStreamIsNotEnoughIfALineBillsIt() throws IOException {
    load(ORDERS, "--key-field", "Customer");
    define("'key':'/Customer'");
    closeAll();
    assertRefused("--stream orders --yes", "2 statement lines", "name no stream", "--partial");
    erase("Ann Lee", "--stream orders --partial --json").expect(0, "\"incomplete\":true");
  }

  @Test
  void aLongerTextGoesOnlyOnRequestAndAnotherCustomerNever() throws IOException {
    load(
        ORDERS
            + "1006,2020-11-13 10:00,Cy,cy@example.org,1,5.00,gift for Ann Lee,Paid\n"
            + "1007,2020-11-13 11:00,Mary Ann Lee,mary@example.org,1,5.00,,Paid\n"
            + "1008,2020-11-13 12:00,Joann Leeds,jo@example.org,1,5.00,,Paid\n");
    assertRefused("--mentions --yes", "set the stream's customer column");
    parley("append orders --remember --key-field Customer").expect(0);
    assertRefused("--yes", "1 entry of stream orders with the name within a longer text");
    assertRefused("--mentions", "--yes");
    erase("Ann Lee", "--mentions --yes").expect(0, "Erased 4 entries");
    assertTrue(payloads().contains("Mary Ann Lee") && payloads().contains("Joann Leeds"));
  }

  @Test
  void anotherSpellingIsNeitherTakenNorPassedOver() throws IOException {
    load(
        ORDERS + "1006,2020-11-13 10:00,ANN LEE,a@example.org,1,5.00,,Paid\n",
        "--key-field",
        "Customer");
    assertRefused("--mentions --yes", "in another spelling");
    erase("Ann Lee", "--partial").expect(0, "Erased 3 entries");
    erase("ANN LEE", "").expect(0, "Erased 1 entry");
  }

  @Test
  void theReasonOfAnotherCustomersCorrectionIsNotPassedOver() throws IOException {
    load(ORDERS, "--key-field", "Customer", "--id-field", "Order");
    parley("correct orders --id 1002 --void --reason", "belongs to Ann Lee").expect(0);
    assertRefused("--mentions --yes", "1 entry of stream orders", "in the reason of a correction");
  }

  @Test
  void aCustomersNumberTakesNoRowWithThatQuantity() throws IOException {
    load(ORDERS.replace("Ann Lee", "2").replace("Bob Ray", "7"));
    erase("2", "--mentions --yes").expect(6, "set the stream's customer column");
    parley("append orders --remember --key-field Customer").expect(0);
    erase("2", "").expect(0, "Erased 3 entries");
    assertOnlyAnnIsGone();
  }
}
