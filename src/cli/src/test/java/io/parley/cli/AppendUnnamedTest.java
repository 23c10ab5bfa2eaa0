package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Columns that matter although nobody has named them. */
@NullMarked
class AppendUnnamedTest extends ExportsFixture {
  private Run load(boolean pipe, String text, String options) throws IOException {
    return pipe
        ? piped(text, "append s --csv" + options)
        : parley("append s" + options, write(text.hashCode() + ".csv", text));
  }

  @ParameterizedTest
  @CsvSource({"Ref,X,false", "Name,X,false", "Facture,70,false", "Order,X,true", "Ticket,X,true"})
  void aCodeThatRecursInAnotherRowIsAskedAbout(String name, String prefix, boolean pipe)
      throws IOException {
    defineView("When", "Net");
    String header = name + ",When,Client,Net\n";
    String first = "X1,2020-10-01,Al,10\nX2,2020-10-02,Bo,20\nX3,2020-10-03,Al,40\n";
    load(pipe, header + first.replace("X", prefix), "").expect(0);
    String next = header + "X3,2020-11-03,Al,45\nX4,2020-11-04,Bo,100\n".replace("X", prefix);
    load(pipe, next, "").expect(6, "the same \"" + name + "\"", "--id-field ''");
    assertEquals("3 for 70", totals());
    load(pipe, next, " --replace --id-field " + name).expect(0);
    assertEquals("4 for 175", totals());
  }

  @Test
  void aPersonLearnsAtTheFirstFileWhatIdsPrevent() throws IOException {
    Path first = write("a.csv", "When,Net\n2020-10-01,10\n");
    typed("", "append s --dry-run " + first).expect(0, "Without ids");
    typed("", "append s " + first).expect(0, "Without ids");
    Run next = typed("", "append s " + write("b.csv", "When,Net\n2020-10-02,20\n"));
    assertFalse(next.expect(0).err().contains("Without ids"));
  }

  @Test
  void aCodeThatStoredRowsShareIsNoId() throws IOException {
    String header = "Sku,When,Net\n";
    load(false, header + "X1,2020-10-01,10\nX1,2020-10-02,20\n", "").expect(0);
    load(false, header + "X1,2020-11-01,10\nX2,2020-11-02,20\n", "").expect(0);
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aLeftOutColumnIsNotStoredUnderAnotherName(boolean pipe) throws IOException {
    load(pipe, "When,Email,Net\n2020-10-01,a@example.org,1\n", " --leave-out Email").expect(0);
    load(pipe, "When,Net\n2020-10-02,2\n", "").expect(0);
    String next = "When,E-Mail,Net\n2020-10-03,b@example.org,3\n";
    load(pipe, next, "").expect(6, "\"Email\"", "\"E-Mail\"", "--force");
    load(pipe, next, " --leave-out E-Mail").expect(0, "Appended 1");
    assertFalse(parley("tail s --raw").expect(0).out().contains("example.org"));
    load(pipe, "When,Note,Net\n2020-10-04,x,4\n", " --force").expect(0);
    load(pipe, "When,Note,Net\n2020-10-05,y,5\n", "").expect(0);
  }

  @Test
  void aTotalCountsTheCellsThatItLeavesOut() throws IOException {
    String rows = "Item,Total\na,1.50\nb,about 8.00\nc,--\nd,2.00\ne,3.00\n";
    load(false, rows, " --dry-run").expect(0, "6.50 after; unreadable cells left out: 1");
  }

  @Test
  void aLeftOutMemberIsNotStoredUnderAnotherName() throws IOException {
    Path first = write("a.jsonl", "{\"n\":1,\"user\":{\"email\":\"a\"}}\n");
    parley("append s --leave-out user.email", first).expect(0);
    Path next = write("b.jsonl", "{\"n\":2,\"user\":{\"mail\":\"b\"}}\n");
    parley("append s", next).expect(6, "\"user.mail\"");
  }
}
