// japicmp reports a new annotation element as an added abstract method. One with a default breaks no use of the annotation.
for (type in jApiClasses) {
  type.methods.removeIf { method ->
    !method.oldMethod.present && method.newMethod.get().methodInfo2.getAttribute('AnnotationDefault') != null
  }
}
return jApiClasses
