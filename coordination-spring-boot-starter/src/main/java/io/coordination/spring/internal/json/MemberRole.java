package io.coordination.spring.internal.json;

/** How Jackson treats a field or a getter. Jackson applies its mix-ins and modules first. */
public enum MemberRole {
    /** Neither written nor read, or only read. */
    HIDDEN,
    /** Written, but not read. */
    READ_ONLY,
    /** Its entries are written as properties of the object. */
    ANY_GETTER,
    /** Restored, although it is no property. */
    RESTORED,
    /** Written by a serializer of its own, or as an id. */
    OWN_FORMAT
}
