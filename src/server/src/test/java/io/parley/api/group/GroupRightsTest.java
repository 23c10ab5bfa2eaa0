package io.parley.api.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.access.RightsFormat;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupRightsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      **         | **     | true
      a.b        | a.b    | true
      a.*        | a.b    | true
      a.**       | a.*.c  | true
      a.**       | a.b.** | true
      a.*,a.*.** | a.**   | true
      *,*.**     | **     | true
      a.b,a.c    | a.*    | false
      a.*,a.*.*  | a.**   | false
      a.*.**     | a.**   | false
      a.**       | a      | false
      a.**       | *.b    | false
      a          | a,b    | false
      """)
  void theCallerMustReadAllThatThePatternsCanMatch(
      String readable, String patterns, boolean allowed) {
    WriteBatch batch = Replicas.open("n1").begin(Replicas.NOW);
    Groups.put(
        batch,
        "g",
        new Groups.Options(List.of(patterns.split(",", -1)), null, 0, null, null, null));
    Group group = Group.get(batch, "g");
    assertEquals(
        allowed,
        GroupRights.mayRead(RightsFormat.parse("readNames=g readStreams=" + readable), group));
    assertFalse(
        GroupRights.mayRead(RightsFormat.parse("readNames=h readStreams=" + readable), group));
  }
}
