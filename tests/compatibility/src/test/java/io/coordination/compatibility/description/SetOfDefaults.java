package io.coordination.compatibility.description;

/** A value of {@code coordination.defaults}. A release has one description for each value that it supports. */
enum SetOfDefaults {
    /** Not selected by name, because an application without the property must get it. */
    V1("description.txt"),
    V2("description-v2.txt", "coordination.defaults=v2");

    final String file;
    final String[] properties;

    SetOfDefaults(String file, String... properties) {
        this.file = file;
        this.properties = properties;
    }
}
