import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/**
 * Converts the class files in a folder to the format of Java 8, and changes no instruction. picocli
 * is compiled for Java 5. Class-data sharing leaves such classes out, and with them every class
 * that implements one of their interfaces, so that each command would parse and verify them all.
 */
final class ModernClasses {
  private ModernClasses() {}

  /** Takes the folder. Its classes must be on the class path too. */
  public static void main(String[] arguments) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(arguments[0]))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        Files.write(file, convert(Files.readAllBytes(file)));
      }
    }
  }

  private static byte[] convert(byte[] old) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
    ClassVisitor newVersion =
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public void visit(
              int version,
              int access,
              String name,
              String signature,
              String parent,
              String[] more) {
            super.visit(Opcodes.V1_8, access, name, signature, parent, more);
          }
        };
    new ClassReader(old).accept(newVersion, 0);
    return writer.toByteArray();
  }
}
