package dev.casty.tests.reports.application;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row of the projections' table. */
@Entity
@Table(name = "line", schema = "shop")
class Line {
    @Id
    String id;

    long cents;
    long fees;
    long digest;

    /** For Hibernate. */
    Line() {
        this("");
    }

    Line(String id) {
        this.id = id;
    }

    void add(Report.Entry entry) {
        cents += entry.cents();
        fees += entry.fee();
        digest = (digest * entry.factor() + entry.mark()) % Report.DIGEST_MODULUS;
    }
}
