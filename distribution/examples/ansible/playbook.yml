# Builds a new cluster from the hosts of the group "cluster", and keeps it configured as cluster.yaml.j2 says.
#   ansible-playbook -i inventory.ini playbook.yml -e @secrets.yml
# secrets.yml, which ansible-vault can encrypt, sets cluster_key (openssl rand -hex 20) and strip_community.
# To add a node to an existing cluster, use systole invite and systole join.
- name: Build a Systole cluster
  hosts: cluster
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Install the package
      tags: install
      block:
        - name: Copy it
          ansible.builtin.copy:
            src: "{{ systole_package }}"
            dest: /var/cache/systole.deb
            mode: "0644"
        - name: Install it
          ansible.builtin.apt:
            deb: /var/cache/systole.deb

    - name: Create the directory for secrets
      ansible.builtin.file:
        path: /etc/systole
        state: directory
        mode: "0700"

    - name: Store the secret of the power strip
      ansible.builtin.copy:
        content: "{{ strip_community }}\n"
        dest: /etc/systole/strip.community
        mode: "0600"
      no_log: true

    - name: Configure the node
      ansible.builtin.command:
        cmd: >-
          systole configure /var/lib/systole --unicast -
          {% for node in groups.cluster %} {{ node }}={{ hostvars[node].cluster_address }}{% endfor %}
        stdin: "{{ cluster_key }}"
        creates: /var/lib/systole/ha.cf
      no_log: true

    - name: Start the node
      ansible.builtin.systemd:
        name: systole
        state: started
        enabled: true

    - name: Wait for all nodes
      ansible.builtin.command: systole status --output-as json
      register: status
      until: >-
        status.rc < 2 and
        (status.stdout | from_json).data.nodes | selectattr('online') | list | length == groups.cluster | length
      retries: 60
      delay: 2
      failed_when: status.rc > 1
      changed_when: false
      run_once: true

    # This keeps what an operator has disabled or put into maintenance, unless the file states that value.
    # Without --yes, it fails instead of stopping a service or getting a node fenced.
    - name: Apply the configuration
      ansible.builtin.command:
        cmd: systole apply --file - --wait --output-as json
        stdin: "{{ lookup('ansible.builtin.template', 'cluster.yaml.j2') }}"
      register: applied
      changed_when: applied.rc == 0 and (applied.stdout | from_json).data.changed
      run_once: true

    - name: Verify that every node can be fenced
      ansible.builtin.command: systole fencing drill
      changed_when: false
      run_once: true
