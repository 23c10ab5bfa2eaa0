package io.parley.cli.statement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.rows.Bytes;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.io.FileUtils;
import org.apache.commons.lang3.stream.Streams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExternalSortTest {
  @Test
  void groupsMoreThanItsBufferInPrivateFiles(@TempDir Path parent) throws IOException {
    Terminal terminal = new Terminal(System.in, System.out, System.err, Map.of(), false);
    Map<String, List<String>> expected = new TreeMap<>();
    List<List<String>> found = new ArrayList<>();
    try (Workspace files = new Workspace(parent, 1 << 20, terminal, false);
        ExternalSort sort = new ExternalSort(files)) {
      sort.new Section().add(new byte[0], 0, new Bytes.Writer().text("skipped"));
      ExternalSort.Section section = sort.new Section();
      for (int rank = 99; rank >= 0; rank--) {
        String key = List.of("a", "", "a\0", "ab", "Ａ", "😀").get(rank % 6);
        String value = (rank + " ").repeat(15_000);
        expected.computeIfAbsent(key, first -> new ArrayList<>()).add(0, value);
        section.add(ExternalSort.groupOf(key), rank, new Bytes.Writer().text(value));
      }
      assertTrue(FileUtils.sizeOf(parent.toFile()) > 4 << 20);
      assertEquals(
          "rwx------",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(files.folder())));
      section.forEachGroup(
          "", group -> found.add(Streams.of(group).map(Bytes.Reader::name).toList()));
    }
    assertEquals(List.copyOf(expected.values()), found);
    assertEquals(0, parent.toFile().list().length);
  }
}
