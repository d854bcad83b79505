package jakarta.validation;

/** Stands in for the annotation of Bean Validation, which the processor recognizes by name. */
public @interface Valid {}
