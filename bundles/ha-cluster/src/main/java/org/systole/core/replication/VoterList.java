package org.systole.core.replication;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jgroups.Header;
import org.jgroups.util.Bits;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.Electorate;

/**
 * The voter list in an election message, once the log has one. Public because JGroups makes it by reflection.
 */
public final class VoterList extends Header {
    static final short MAGIC = 2412;

    private Electorate electorate = new Electorate(Position.NONE, List.of());

    public VoterList() {}

    VoterList(Electorate electorate) {
        this.electorate = electorate;
    }

    Electorate electorate() {
        return electorate;
    }

    @Override
    public short getMagicId() {
        return MAGIC;
    }

    @Override
    public Supplier<? extends Header> create() {
        return VoterList::new;
    }

    @Override
    public int serializedSize() {
        return 2 * Long.BYTES
                + Integer.BYTES
                + electorate.names().stream().mapToInt(Bits::size).sum();
    }

    @Override
    public void writeTo(DataOutput out) throws IOException {
        out.writeLong(electorate.since().term());
        out.writeLong(electorate.since().index());
        out.writeInt(electorate.names().size());
        for (String name : electorate.names()) {
            Bits.writeString(name, out);
        }
    }

    @Override
    public void readFrom(DataInput in) throws IOException {
        Position since = new Position(in.readLong(), in.readLong());
        List<String> names = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
            names.add(Bits.readString(in));
        }
        electorate = new Electorate(since, names);
    }
}
