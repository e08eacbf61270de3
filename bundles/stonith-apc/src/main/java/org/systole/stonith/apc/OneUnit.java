package org.systole.stonith.apc;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.process.Deadline;
import org.systole.strip.Outlets;
import org.systole.strip.Reading;
import org.systole.strip.Strip;
import org.systole.strip.Trouble;

/** One of several chained units, as parameter {@code switch} names it: no plug stands for an outlet of another. */
record OneUnit(String unit, Strip strip) implements Strip {
    @Override
    public String description() {
        return strip.description() + ", unit " + unit;
    }

    @Override
    public Optional<String> outlet(String plug) {
        String written = plug.contains(":") ? plug : unit + ":" + plug;
        return Optional.of(written).filter(this::isHere).flatMap(strip::outlet);
    }

    /** A strip that is no chain writes its outlets without a unit; they are those of the first. */
    private boolean isHere(String outlet) {
        return outlet.contains(":") ? outlet.startsWith(unit + ":") : unit.equals("1");
    }

    @Override
    public String outletsAreWritten() {
        return "an outlet number of unit " + unit + " (parameter switch)";
    }

    @Override
    public SortedMap<String, String> names(Deadline deadline) throws Trouble, InterruptedException {
        SortedMap<String, String> names = new TreeMap<>(Outlets.ORDER);
        strip.names(deadline).forEach((outlet, name) -> {
            if (isHere(outlet)) {
                names.put(outlet, name);
            }
        });
        return names;
    }

    @Override
    public List<Reading> read(List<String> outlets, Deadline deadline) throws Trouble, InterruptedException {
        return strip.read(outlets, deadline);
    }

    @Override
    public boolean order(String outlet, Order order, Deadline deadline) throws Trouble, InterruptedException {
        return strip.order(outlet, order, deadline);
    }

    @Override
    public boolean cancels() {
        return strip.cancels();
    }

    @Override
    public void close() {
        strip.close();
    }
}
