"""`simpul worker --check`: finds the stored jobs that a program's code does not fit, and runs none of them.

command        imports the program, checks each topic, and decides the exit code
stored_jobs    reads the unfinished jobs of a topic, page by page
topic_check    gives each call to the code with which a worker would read it
misfit_counts  counts the calls that do not fit, in bounded memory
"""
