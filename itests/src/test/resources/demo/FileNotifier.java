package demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.Notifier;

/** Appends each event to the file that is the recipient. */
@Component(property = Notifier.TYPE + "=file")
public final class FileNotifier implements Notifier {
    @Override
    public List<Parameter> parameters() {
        return List.of(new Parameter("site_code", false, true, "", "a secret with an ordinary name"));
    }

    @Override
    public Delivery deliver(Request request) {
        String line = request.event().id() + " " + request.event().title() + "\n";
        try {
            Files.writeString(Path.of(request.recipient()), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return new Delivery.Delivered();
        } catch (IOException e) {
            return new Delivery.Refused(e.toString());
        }
    }
}
