package io.coordination.sample.show;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;

/** The show whose seats visitors can buy on the page. The first instance to start creates it. */
@Component
public class EveningShow implements InitializingBean {

    private static final String TITLE = "This evening";
    private static final int SEAT_COUNT = 96;
    private static final Logger LOG = LoggerFactory.getLogger(EveningShow.class);

    private final ShowRepository shows;

    EveningShow(ShowRepository shows) {
        this.shows = shows;
    }

    @Override
    public void afterPropertiesSet() {
        if (shows.findEveningShow().isEmpty()) {
            try {
                shows.createEveningShow(TITLE, SEAT_COUNT);
            } catch (DuplicateKeyException e) {
                LOG.info("Another instance has created the show \"{}\" concurrently.", TITLE);
            }
        }
    }

    /** The show with the current status of its seats. */
    public Show current() {
        return shows.findEveningShow()
                .orElseThrow(() -> new IllegalStateException("The show \"" + TITLE
                        + "\" is missing from the database. Restart the application to create it again."));
    }
}
