"""The rules of generations. They are pure: the log, the observations and the time are arguments.

In the order in which a pass uses them:

    finding      what a check found in one partition
    partition    the leader's record of one partition, and its transitions
    records      those records, and what else the leader remembers between passes
    verdict      what the observations of one primary mean
    cause        why a generation began; the only writer and parser of the stored text
    plan         whether a generation begins, and which fence each partition gets
    raise_limit  how often a generation may begin
    quarantine   how long a quarantine must last
"""
