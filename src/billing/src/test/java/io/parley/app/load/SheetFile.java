package io.parley.app.load;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.NullMarked;

/** Writes workbooks of one sheet. */
@NullMarked
public final class SheetFile {
  private SheetFile() {}

  /**
   * A tilde ends a row and a semicolon a cell. A row that begins with an exclamation mark is
   * hidden. Each number has the format.
   */
  public static Path write(Path file, String rows, String format, boolean from1904)
      throws IOException {
    StringBuilder xml = new StringBuilder("<worksheet><sheetData>");
    for (String row : rows.split("~", -1)) {
      xml.append(row.startsWith("!") ? "<row hidden='1'>" : "<row>");
      for (String cell : row.replace("!", "").split(";", -1)) {
        String type = cell.matches("-?[0-9.]+") ? "s='0'" : "t='str'";
        xml.append("<c %s><v>%s</v></c>".formatted(type, cell));
      }
      xml.append("</row>");
    }
    Path template = Path.of("src/test/resources/exports/small/merged.xlsx");
    Files.copy(template, file, StandardCopyOption.REPLACE_EXISTING);
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      Files.writeString(zip.getPath("xl/worksheets/sheet1.xml"), xml + "</sheetData></worksheet>");
      Files.writeString(
          zip.getPath("xl/styles.xml"),
          "<styleSheet><numFmt numFmtId='164' formatCode='%s'/><cellXfs><xf numFmtId='164'/></cellXfs></styleSheet>"
              .formatted(format));
      Path book = zip.getPath("xl/workbook.xml");
      Files.writeString(
          book,
          Files.readString(book)
              .replace("<sheets>", "<workbookPr date1904='%s'/><sheets>".formatted(from1904)));
    }
    return file;
  }
}
