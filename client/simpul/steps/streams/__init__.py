"""The live output of a run. Nothing here fails the job. A value goes through these modules:

step_output  which call of a step's function does it belong to?
emitter      does it count, and which marks must precede it?
buffer       which items wait for a request?
sender       when are they sent, and what follows from a failure?
"""
