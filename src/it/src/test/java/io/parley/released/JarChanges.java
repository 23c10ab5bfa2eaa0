package io.parley.released;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import japicmp.output.OutputFilter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.bytecode.AnnotationDefaultAttribute;

/** Compares two builds of a jar with japicmp. */
public final class JarChanges {
  private final List<String> breaks = new ArrayList<>();

  private JarChanges() {}

  /** The changes after which a program for the released jar does not compile or link. */
  public static List<String> incompatible(LibraryJar jar, Path released, Path current)
      throws NotFoundException {
    Options options = Options.newDefault();
    options.setAccessModifier(AccessModifier.PROTECTED);
    List<JApiClass> types =
        new JarArchiveComparator(JarArchiveComparatorOptions.of(options))
            .compare(
                new JApiCmpArchive(released.toFile(), "released"),
                new JApiCmpArchive(current.toFile(), "current"));
    // Removes the members that programs cannot reach.
    new OutputFilter(options).filter(types);
    JarChanges changes = new JarChanges();
    for (JApiClass type : types) {
      if (type.getOldClass().isPresent() && jar.exposes(type.getOldClass().get())) {
        changes.check(type);
      }
    }
    return changes.breaks;
  }

  private void check(JApiClass type) {
    String name = type.getFullyQualifiedName();
    check(name, type);
    if (type.getNewClass().isEmpty()) {
      return;
    }
    check(name + " superclass", type.getSuperclass());
    type.getInterfaces().forEach(i -> check(name + " implements " + i.getFullyQualifiedName(), i));
    type.getConstructors()
        .forEach(constructor -> check(name + parameters(constructor), constructor));
    type.getFields().forEach(field -> check(name + "." + field.getName(), field));
    for (JApiMethod method : type.getMethods()) {
      if (!isAddedWithDefault(method) && !usesInternalType(method)) {
        String member = name + "." + method.getName() + parameters(method);
        check(member, method);
        check(member, method.getReturnType());
        method.getParameters().forEach(parameter -> check(member, parameter));
      }
    }
  }

  private void check(String element, JApiCompatibility changes) {
    changes.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .forEach(change -> breaks.add(element + ": " + change.getType()));
  }

  private static String parameters(JApiBehavior member) {
    return member.getParameters().stream()
        .map(JApiParameter::getType)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private static boolean usesInternalType(JApiMethod method) {
    return method
        .getOldMethod()
        .filter(old -> old.getSignature().contains("/internal/"))
        .isPresent();
  }

  /** japicmp reports some default methods, and annotation elements with a default, as abstract. */
  private static boolean isAddedWithDefault(JApiMethod method) {
    return method.getOldMethod().isEmpty()
        && method
            .getNewMethod()
            .filter(
                added ->
                    !Modifier.isAbstract(added.getModifiers())
                        || added.getMethodInfo2().getAttribute(AnnotationDefaultAttribute.tag)
                            != null)
            .isPresent();
  }
}
