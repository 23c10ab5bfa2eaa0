package io.parley.api.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.api.problem.RequestException;
import io.parley.replica.EntryAttributes;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AppendsTest {
  private static String recorded(String subject) {
    String writer = Appends.writer(new Caller(subject, Set.of(Role.WRITER), () -> true));
    return EntryAttributes.NONE.withWriter(writer).writer();
  }

  @Test
  void anyTokenSubjectCanBeAWriter() {
    assertEquals("auth0|Zoë 😀", recorded("auth0|Zoë 😀"));
    assertEquals("a\ufffdb\ufffd", recorded("a\nb\ud83d"));
    assertEquals("😀".repeat(EntryAttributes.MAX_CHARS), recorded("😀".repeat(1000)));
    assertNull(recorded(""));
  }

  @Test
  void aHeaderMustEncodeWhatIsNotAscii() {
    assertThrows(
        RequestException.class,
        () ->
            AppendFields.ofHeaders(
                name -> name.equals("Parley-Id") ? List.of("Ã¼") : List.of(), null));
  }
}
