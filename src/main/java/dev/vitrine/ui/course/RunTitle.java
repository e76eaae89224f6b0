package dev.vitrine.ui.course;

import dev.vitrine.ui.model.PortOffer;

import java.util.function.Supplier;

/// Where the window says what is running.
public interface RunTitle {
    /// @param where gives the title outside lessons; empty in free play
    void breadcrumb(Supplier<String> where);

    void breadcrumbOfLesson(String title);

    /// Offers other ports for the brokers.
    void ports(PortOffer offer);
}
